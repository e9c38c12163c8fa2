package io.e3fx.keyspace.task;

import io.e3fx.client.Key;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.kv.WriteEvent;
import java.util.OptionalLong;

/**
 * A put or delete of one key that the cluster has confirmed. It holds no value. Immutable.
 *
 * @param revision absent if the response was lost, and the history did not have it
 * @param version the version that a v3 put has given the key; absent if no response has told it
 */
public record KeyWrite(Key key, EventType type, OptionalLong revision, OptionalLong version) {

    public static KeyWrite of(WriteEvent event) {

        return new KeyWrite(
                event.node().key(),
                event.type(),
                known(event.node().modRevision()),
                known(event.node().version()));
    }

    /** Describes a write without its version. As in etcd's responses, a revision of 0 is a missing one. */
    public static KeyWrite of(Key key, EventType type, long revision) {
        return new KeyWrite(key, type, known(revision), OptionalLong.empty());
    }

    private static OptionalLong known(long number) {
        return number == 0 ? OptionalLong.empty() : OptionalLong.of(number);
    }

    public boolean isDelete() {
        return type == EventType.DELETE;
    }
}
