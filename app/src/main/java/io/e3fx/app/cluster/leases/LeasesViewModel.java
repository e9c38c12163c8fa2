package io.e3fx.app.cluster.leases;

import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Poll;
import io.e3fx.client.EtcdException;
import io.e3fx.client.lease.Lease;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.util.Subscription;

/** Polls a cluster's leases while they are on screen, and keeps leases alive on request. Confined to the FX thread. */
final class LeasesViewModel implements AutoCloseable {

    private static final Duration MAX_POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration MIN_POLL_INTERVAL = Duration.ofSeconds(1);

    /**
     * The minimum ratio of the pause after a poll to the poll's duration. It limits the load on the cluster, because a
     * poll sends one request per lease.
     */
    private static final int IDLE_FACTOR = 10;

    private final ClusterLeases leases;
    private final Background background;

    private final BiConsumer<Long, Optional<EtcdException>> keepAliveStopped;
    private final Poll<ClusterLeases.Listed> poll;
    private final ObjectProperty<Set<Long>> keptAlive = new SimpleObjectProperty<>(Set.of());
    private final Map<Long, Subscription> renewals = new HashMap<>();
    private boolean isClosed;

    /**
     * Creates the model.
     *
     * @param keepAliveStopped called with the lease ID and the exception when a keep-alive stops unexpectedly; the
     *     exception is absent if the lease no longer exists
     */
    LeasesViewModel(
            ClusterLeases leases, Background background, BiConsumer<Long, Optional<EtcdException>> keepAliveStopped) {
        this.leases = leases;
        this.background = background;
        this.keepAliveStopped = keepAliveStopped;
        poll = new Poll<>(background, this::pollInterval, () -> leases::list);
    }

    Poll<ClusterLeases.Listed> poll() {
        return poll;
    }

    /** The IDs of the leases that are kept alive. */
    ReadOnlyObjectProperty<Set<Long>> keptAliveProperty() {
        return keptAlive;
    }

    void grant(Duration ttl, Consumer<Long> done, Consumer<EtcdException> failed) {
        background.change(() -> leases.grant(ttl), done, failed);
    }

    /** Keeps renewing a lease until {@link #release} or {@link #close()} is called. */
    void keepAlive(long id) {
        if (!isClosed && !renewals.containsKey(id)) {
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
            poll.refresh();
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
        poll.refresh();
    }

    @Override
    public void close() {
        isClosed = true;
        poll.close();
        renewals.values().forEach(Subscription::unsubscribe);
        renewals.clear();
    }

    List<Lease> leases() {
        return poll.valueProperty().get().map(ClusterLeases.Listed::leases).orElse(List.of());
    }

    /** Returns the pause until the next poll. It is shorter near a lease's expiry, so that a renewal is noticed. */
    private Duration pollInterval(Duration elapsed) {
        Instant end = background.scheduler().instant();
        Duration rest = max(MIN_POLL_INTERVAL, elapsed.multipliedBy(IDLE_FACTOR));
        Duration soonest = leases().stream()
                .map(lease -> Duration.between(end, lease.expiration()).dividedBy(2))
                .min(Duration::compareTo)
                .filter(left -> left.compareTo(MAX_POLL_INTERVAL) < 0)
                .orElse(MAX_POLL_INTERVAL);
        return max(rest, soonest);
    }

    private static Duration max(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
