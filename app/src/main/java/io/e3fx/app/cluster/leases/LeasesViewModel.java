package io.e3fx.app.cluster.leases;

import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.session.connection.Polling;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.EtcdException;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/** Polls a cluster's leases while they are on screen, and keeps leases alive on request. Confined to the FX thread. */
public final class LeasesViewModel implements AutoCloseable {

    private static final Duration MAX_POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration MIN_POLL_INTERVAL = Duration.ofSeconds(1);

    /** Each lease needs its own request, so polls are spaced out to take at most a tenth of the time. */
    private static final int IDLE_FACTOR = 10;

    private final ClusterLeases leases;
    private final Background background;
    private final InstantSource clock;
    private BiConsumer<? super Long, ? super Optional<EtcdException>> keepAliveStopped = (_, _) -> {};
    private final Latest reading;
    private final ReadOnlyObjectWrapper<Optional<ClusterLeases.Listed>> listed =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Optional<EtcdException>> problem =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Optional<Long>> selected = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Set<Long>> keptAlive = new ReadOnlyObjectWrapper<>(Set.of());
    private final ReadOnlyObjectWrapper<Instant> now;
    private final Map<Long, Subscription> renewals = new HashMap<>();
    private Instant next = Instant.MIN;

    public LeasesViewModel(ClusterLeases leases, Background background, InstantSource clock) {
        this.leases = leases;
        this.background = background;
        this.clock = clock;
        this.reading = new Latest(background);
        this.now = new ReadOnlyObjectWrapper<>(clock.instant());
    }

    Scheduler scheduler() {
        return background.scheduler();
    }

    /**
     * Sets the listener for keep-alives that stop unexpectedly. It receives the lease ID and the failure, which is
     * empty if the lease no longer exists.
     */
    public void onKeepAliveStopped(BiConsumer<? super Long, ? super Optional<EtcdException>> listener) {
        keepAliveStopped = listener;
    }

    /** The leases as last read; empty before the first read. */
    public ReadOnlyObjectProperty<Optional<ClusterLeases.Listed>> listedProperty() {
        return listed.getReadOnlyProperty();
    }

    /** The failure of the last read, if any. */
    public ReadOnlyObjectProperty<Optional<EtcdException>> problemProperty() {
        return problem.getReadOnlyProperty();
    }

    /** The ID of the selected lease. */
    public ReadOnlyObjectProperty<Optional<Long>> selectedProperty() {
        return selected.getReadOnlyProperty();
    }

    /** The IDs of the leases that are kept alive. */
    public ReadOnlyObjectProperty<Set<Long>> keptAliveProperty() {
        return keptAlive.getReadOnlyProperty();
    }

    /** The time of the last {@link #tick()}. */
    public ReadOnlyObjectProperty<Instant> nowProperty() {
        return now.getReadOnlyProperty();
    }

    /** Reads the leases if a poll is due. Call it a few times per second while they are on screen. */
    public void tick() {
        now.set(clock.instant());
        if (!now.get().isBefore(next)) {
            read();
        }
    }

    /** Selects a lease, and refreshes the list if the lease is not in it yet. */
    public void select(long id) {
        selected.set(Optional.of(id));
        if (leases().stream().noneMatch(lease -> lease.id() == id)) {
            read();
        }
    }

    /** Grants a lease and selects it. */
    public void grant(Duration time, Runnable done, Consumer<EtcdException> failed) {
        var _ = background.request(
                () -> leases.grant(time),
                id -> {
                    select(id);
                    done.run();
                },
                failed);
    }

    /** Keeps renewing a lease until {@link #release} or {@link #close()} is called. */
    public void keepAlive(long id) {
        if (!renewals.containsKey(id)) {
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
    public void release(long id) {
        Subscription renewal = renewals.remove(id);
        if (renewal != null) {
            renewal.unsubscribe();
            keptAlive.set(Set.copyOf(renewals.keySet()));
            read();
        }
    }

    /**
     * Revokes a lease and deletes its keys, unless it has keys that the user was not shown.
     *
     * @param done receives the result of {@link ClusterLeases#revoke}
     */
    public void revoke(Lease shown, Consumer<Optional<Lease>> done, Consumer<EtcdException> failed) {
        boolean wasKeptAlive = keptAlive.get().contains(shown.id());
        release(shown.id());
        var _ = background.request(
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
        read();
    }

    @Override
    public void close() {
        reading.cancel();
        renewals.values().forEach(Subscription::unsubscribe);
        renewals.clear();
    }

    private List<Lease> leases() {
        return listed.get().map(ClusterLeases.Listed::leases).orElse(List.of());
    }

    private void read() {
        next = Instant.MAX;
        Instant startedAt = clock.instant();
        reading.request(
                () -> Polling.read(leases::list),
                found -> show(Optional.of(found), Optional.empty(), startedAt),
                failure -> show(listed.get(), Optional.of(failure), startedAt));
    }

    private void show(Optional<ClusterLeases.Listed> found, Optional<EtcdException> failure, Instant startedAt) {
        Instant end = clock.instant();
        now.set(end);
        problem.set(failure);
        listed.set(found);
        next = end.plus(pause(end, Duration.between(startedAt, end)));
    }

    /** Polls sooner when a lease is about to expire, because it may be renewed. */
    private Duration pause(Instant end, Duration taken) {
        Duration rest = max(MIN_POLL_INTERVAL, taken.multipliedBy(IDLE_FACTOR));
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
