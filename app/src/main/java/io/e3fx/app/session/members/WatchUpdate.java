package io.e3fx.app.session.members;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.Event;
import java.time.Instant;
import java.util.Set;

/** A notification from a cluster's watch. Updates arrive in order. Immutable. */
public sealed interface WatchUpdate {

    /**
     * Changes may have been missed, so the keys must be reloaded.
     *
     * @param etcdIndex the index after which {@link Changed} reports every change
     */
    record Reload(long etcdIndex) implements WatchUpdate {}

    /** One change of the keyspace. */
    record Changed(Event event) implements WatchUpdate {}

    /** The watch has reopened or has fallen behind. {@link Live} follows when it has caught up. */
    record CatchingUp(Endpoint endpoint) implements WatchUpdate {}

    /** All changes up to this index were delivered, and later ones arrive as they happen. */
    record Live(Endpoint endpoint, long etcdIndex) implements WatchUpdate {}

    /**
     * Only the {@link Interests} are watched, so other keys change without an event. Repeated every few seconds, as the
     * signal to refresh what is visible. {@link Reload} and {@link Live} follow when all keys are watched again.
     *
     * @param etcdIndex a recent revision of the cluster
     * @param dropped the ranges of interest that are not watched either, because they change too fast
     */
    record Narrowed(Endpoint endpoint, long etcdIndex, Set<KeyRange> dropped) implements WatchUpdate {}

    /**
     * The watch has failed, and is normally retried. It is not retried if the cluster's revision was rolled back, or if
     * {@link EtcdException#mayNeedLogin} is true.
     */
    record Stale(EtcdException failure, Instant since) implements WatchUpdate {}
}
