package io.e3fx.app.cluster.leases;

import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.ui.Background;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.lease.Lease;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.util.Subscription;

/** Grants and revokes a cluster's leases, and keeps them alive on request. Confined to the FX thread. */
final class LeasesViewModel implements AutoCloseable {

    private final ClusterLeases leases;
    private final Background background;

    private final BiConsumer<Long, Optional<EtcdException>> keepAliveStopped;
    private final LeaseList list;
    private final ObjectProperty<Set<Long>> keptAlive = new SimpleObjectProperty<>(Set.of());
    private final Map<Long, Subscription> renewals = new HashMap<>();
    private boolean isClosed;

    /**
     * Creates the model.
     *
     * @param keyText returns a key as it is shown; called on any thread
     * @param keepAliveStopped called with the lease ID and the exception when a keep-alive stops unexpectedly; the
     *     exception is absent if the lease no longer exists
     */
    LeasesViewModel(
            ClusterLeases leases,
            Background background,
            Function<Key, String> keyText,
            BiConsumer<Long, Optional<EtcdException>> keepAliveStopped) {
        this.leases = leases;
        this.background = background;
        this.keepAliveStopped = keepAliveStopped;
        list = new LeaseList(leases, background, keyText);
    }

    LeaseList list() {
        return list;
    }

    /** The IDs of the leases that are kept alive. */
    ReadOnlyObjectProperty<Set<Long>> keptAliveProperty() {
        return keptAlive;
    }

    void grant(Duration ttl, Consumer<Long> done, Consumer<EtcdException> failed) {
        background.change(
                new ChangeIntent<Long>(ChangeKind.GRANT_LEASE, "", id -> ChangeResult.applied(Lease.hexId(id))),
                () -> leases.grant(ttl),
                done,
                failed);
    }

    /** Keeps renewing a lease until {@link #release} or {@link #close()} is called. */
    void keepAlive(long id) {
        if (!isClosed && !renewals.containsKey(id)) {
            background
                    .gate()
                    .log(ChangeKind.RENEW_LEASE, Lease.hexId(id))
                    .accept(ChangeResult.of(ChangeResult.Outcome.SENT));
            renewals.put(
                    id,
                    background.request(
                            () -> {
                                leases.keepAlive(id);
                                return id;
                            },
                            _ -> renewalEnded(id, Optional.empty()),
                            failure -> renewalEnded(id, Optional.of(failure))));
            keptAlive.set(Set.copyOf(renewals.keySet()));
        }
    }

    private void renewalEnded(long id, Optional<EtcdException> failure) {
        release(id);
        keepAliveStopped.accept(id, failure);
    }

    /** Stops renewing a lease, so that it can expire. */
    void release(long id) {
        Subscription renewal = renewals.remove(id);
        if (renewal != null) {
            renewal.unsubscribe();
            keptAlive.set(Set.copyOf(renewals.keySet()));
        }
    }

    /**
     * Revokes a lease and deletes its keys, unless it has keys that the user was not shown.
     *
     * @param done receives the result of {@link ClusterLeases#revoke}
     */
    void revoke(Lease shown, Consumer<Optional<Lease>> done, Consumer<EtcdException> failed) {
        boolean wasKeptAlive = keptAlive.get().contains(shown.id());
        release(shown.id());
        background.change(
                new ChangeIntent<Optional<Lease>>(
                        ChangeKind.REVOKE_LEASE,
                        Lease.hexId(shown.id()),
                        changed -> ChangeResult.of(
                                changed.isEmpty() ? ChangeResult.Outcome.APPLIED : ChangeResult.Outcome.UNCHANGED,
                                changed.isEmpty() ? shown.keyCount() : 0,
                                0)),
                () -> leases.revoke(shown),
                changed -> {
                    afterRevoke(shown, wasKeptAlive && changed.isPresent());
                    done.accept(changed);
                },
                failure -> {
                    afterRevoke(shown, wasKeptAlive);
                    failed.accept(failure);
                });
    }

    private void afterRevoke(Lease lease, boolean resumesRenewal) {
        if (resumesRenewal) {
            keepAlive(lease.id());
        }
        list.poll().refresh();
    }

    @Override
    public void close() {
        isClosed = true;
        list.close();
        renewals.values().forEach(Subscription::unsubscribe);
        renewals.clear();
    }
}
