package io.e3fx.app.leases;

import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.Latest;
import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.session.Polling;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.Result;
import io.e3fx.launcher.client.Lease;
import io.e3fx.launcher.client.Scheduler;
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

/**
 * The leases of a cluster, read again and again while somebody looks at them, and those that are kept alive from here.
 * Confined to the FX thread.
 */
public final class LeasesViewModel implements AutoCloseable {

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);

    /** Reading takes a tenth of the time at most: each lease is asked for by itself. */
    private static final int REST = 10;

    private final ClusterLeases leases;
    private final Background background;
    private final InstantSource clock;
    private BiConsumer<? super Long, ? super Optional<Problem>> ended = (_, _) -> {};
    private final Latest reading;
    private final ReadOnlyObjectWrapper<Optional<ClusterLeases.Listed>> listed =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Optional<Problem>> problem = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Optional<Long>> chosen = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Set<Long>> kept = new ReadOnlyObjectWrapper<>(Set.of());
    private final ReadOnlyObjectWrapper<Instant> now;
    private final Map<Long, Subscription> renewals = new HashMap<>();
    private Instant next = Instant.MIN;

    /** Knows no lease yet. */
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
     * Tells which lease is no longer kept alive although nobody here said so, and what is in the way; nothing is when the lease
     * has ended.
     */
    public void onEnded(BiConsumer<? super Long, ? super Optional<Problem>> listener) {
        ended = listener;
    }

    /** The leases when they were read last; absent before that. */
    public ReadOnlyObjectProperty<Optional<ClusterLeases.Listed>> listedProperty() {
        return listed.getReadOnlyProperty();
    }

    /** Why they could not be read the last time. */
    public ReadOnlyObjectProperty<Optional<Problem>> problemProperty() {
        return problem.getReadOnlyProperty();
    }

    /** The ID of the lease that is looked at. */
    public ReadOnlyObjectProperty<Optional<Long>> chosenProperty() {
        return chosen.getReadOnlyProperty();
    }

    /** The IDs of the leases that are kept alive. */
    public ReadOnlyObjectProperty<Set<Long>> keptProperty() {
        return kept.getReadOnlyProperty();
    }

    /** The time of the last {@link #tick()}. */
    public ReadOnlyObjectProperty<Instant> nowProperty() {
        return now.getReadOnlyProperty();
    }

    /** Reads the leases when it is time to; to be called some times a second while somebody looks. */
    public void tick() {
        now.set(clock.instant());
        if (!now.get().isBefore(next)) {
            read();
        }
    }

    /** Looks at a lease, which may be too new to be listed. */
    public void choose(long id) {
        chosen.set(Optional.of(id));
        if (leases().stream().noneMatch(lease -> lease.id() == id)) {
            read();
        }
    }

    /**
     * Makes a lease and looks at it.
     *
     * @param done told its ID, or why there is none
     */
    public void grant(Duration time, Consumer<? super Result<Long>> done) {
        var _ = background.runInterruptibly(() -> leases.grant(time), result -> {
            if (result instanceof Result.Done<Long>(Long id)) {
                choose(id);
            }
            done.accept(result);
        });
    }

    /** Renews a lease in time, until {@link #release} or {@link #close()}. */
    public void keepAlive(long id) {
        if (!renewals.containsKey(id)) {
            renewals.put(id, background.runInterruptibly(() -> leases.keepAlive(id), why -> {
                release(id);
                ended.accept(id, why);
            }));
            kept.set(Set.copyOf(renewals.keySet()));
        }
    }

    /** Lets a lease end with its time again. */
    public void release(long id) {
        Subscription renewal = renewals.remove(id);
        if (renewal != null) {
            renewal.unsubscribe();
            kept.set(Set.copyOf(renewals.keySet()));
            read();
        }
    }

    /**
     * Ends a lease and removes its keys, if it has no others than were shown.
     *
     * @param done told what {@link ClusterLeases#revoke} says
     */
    public void revoke(Lease shown, Consumer<? super Result<Optional<Lease>>> done) {
        boolean wasKept = kept.get().contains(shown.id());
        release(shown.id());
        var _ = background.runInterruptibly(() -> leases.revoke(shown), result -> {
            boolean isRevoked = result instanceof Result.Done<Optional<Lease>>(var other) && other.isEmpty();
            if (wasKept && !isRevoked) {
                keepAlive(shown.id());
            }
            read();
            done.accept(result);
        });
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
        Instant began = clock.instant();
        reading.run(() -> Polling.read(leases::list), result -> show(result, began));
    }

    private void show(Result<ClusterLeases.Listed> result, Instant began) {
        Instant end = clock.instant();
        now.set(end);
        switch (result) {
            case Result.Done<ClusterLeases.Listed>(ClusterLeases.Listed found) -> {
                problem.set(Optional.empty());
                listed.set(Optional.of(found));
            }
            case Result.Failed<ClusterLeases.Listed>(Problem why) -> problem.set(Optional.of(why));
        }
        next = end.plus(pause(end, Duration.between(began, end)));
    }

    /** What is about to end is soon looked at again: it may be renewed. */
    private Duration pause(Instant end, Duration taken) {
        Duration rest = max(SHORTEST_PAUSE, taken.multipliedBy(REST));
        Duration soonest = leases().stream()
                .map(lease -> Duration.between(end, lease.expiration()).dividedBy(2))
                .min(Duration::compareTo)
                .filter(left -> left.compareTo(LONGEST_PAUSE) < 0)
                .orElse(LONGEST_PAUSE);
        return max(rest, soonest);
    }

    private static Duration max(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
