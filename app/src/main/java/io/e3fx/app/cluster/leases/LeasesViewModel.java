package io.e3fx.app.cluster.leases;

import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.session.Revocation;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.transport.RequestBudget.Priority;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleIntegerProperty;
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
    private final Latest read;
    private final IntegerProperty reading = new SimpleIntegerProperty();
    private final IntegerProperty revoking = new SimpleIntegerProperty();

    /** The running revokes stop once this differs from what it was at their start. */
    private final AtomicInteger stopCount = new AtomicInteger();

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
        read = new Latest(background);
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

    /** The number of leases whose keys are being read for a revoke. */
    ReadOnlyIntegerProperty readingProperty() {
        return reading;
    }

    /** The number of leases that are being revoked. */
    ReadOnlyIntegerProperty revokingProperty() {
        return revoking;
    }

    /** Reads the current keys of leases, which the list has only for those on screen. */
    void readToRevoke(List<Long> ids, Consumer<ClusterLeases.Listed> done, Consumer<EtcdException> failed) {
        reading.set(ids.size());
        read.request(
                () -> leases.read(ids, Priority.TASK),
                listed -> {
                    reading.set(0);
                    done.accept(listed);
                },
                failure -> {
                    reading.set(0);
                    failed.accept(failure);
                });
    }

    void cancelRead() {
        read.cancel();
        reading.set(0);
    }

    /** Revokes leases and deletes their keys, except for those that have keys which the user was not shown. */
    void revoke(List<Lease> shown, Texts texts, Consumer<RevokeReport> done, Consumer<EtcdException> failed) {
        int stopsBefore = stopCount.get();
        Set<Long> renewed = keptAlive.get();
        shown.forEach(lease -> release(lease.id()));
        revoking.set(revoking.get() + shown.size());
        Consumer<Stream<Lease>> ended = remaining -> {
            revoking.set(revoking.get() - shown.size());
            remaining.map(Lease::id).filter(renewed::contains).forEach(this::keepAlive);
            list.poll().refresh();
        };
        background.change(
                new ChangeIntent<>(ChangeKind.REVOKE_LEASE, RevokeReport.ids(shown, texts), RevokeReport::result),
                () -> new RevokeReport(leases.revoke(shown, () -> stopCount.get() != stopsBefore), texts),
                report -> {
                    ended.accept(report.revocations().stream()
                            .filter(Revocation::mayRemain)
                            .map(Revocation::lease));
                    done.accept(report);
                },
                failure -> {
                    ended.accept(shown.stream());
                    failed.accept(failure);
                });
    }

    /** Sends no further revokes. Those in flight still complete. */
    void stopRevoking() {
        stopCount.incrementAndGet();
    }

    @Override
    public void close() {
        isClosed = true;
        list.close();
        read.cancel();
        renewals.values().forEach(Subscription::unsubscribe);
        renewals.clear();
    }
}
