package io.e3fx.app.session;

import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.FanOut;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Lease;
import io.e3fx.launcher.client.LeaseAccess;
import io.e3fx.launcher.client.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The leases of a cluster. Each method waits for the answer; interruption gives it up. Thread-safe. */
public final class ClusterLeases {

    /** The most leases in a list, because each takes a question of its own. */
    static final int MOST = 1000;

    private static final int AT_ONCE = 16;

    /** The longest pause before an unanswered renewal is sent again. */
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** Renewals in the time of a lease: two may be lost. */
    private static final int RENEWALS = 3;

    /**
     * The leases as they are now.
     *
     * @param leases in the order of their IDs
     * @param leftOut how many more there are: beyond {@link #MOST}, or with keys that the user may not read
     */
    public record Listed(List<Lease> leases, int leftOut) {
        public Listed {
            leases = List.copyOf(leases);
        }
    }

    private final LeaseAccess actions;
    private final LeaseAccess polls;
    private final Scheduler scheduler;

    /**
     * Leases of one cluster.
     *
     * @param actions sends the requests of a person
     * @param polls sends regular questions
     */
    ClusterLeases(LeaseAccess actions, LeaseAccess polls, Scheduler scheduler) {
        this.scheduler = scheduler;
        this.actions = actions;
        this.polls = polls;
    }

    /** All leases with their keys. */
    public Result<Listed> list() throws InterruptedException {
        Result<List<Long>> ids = Result.of(polls::ids);
        if (ids instanceof Result.Failed<List<Long>>(Problem problem)) {
            return new Result.Failed<>(problem);
        }
        List<Long> all = ((Result.Done<List<Long>>) ids).value();
        List<Lease> leases = new ArrayList<>();
        int leftOut = Math.max(0, all.size() - MOST);
        for (Result<Optional<Lease>> one : readAll(all.stream().limit(MOST).toList())) {
            switch (one) {
                case Result.Done<Optional<Lease>>(Optional<Lease> lease) -> lease.ifPresent(leases::add);
                case Result.Failed<Optional<Lease>>(Problem.Refused refused)
                when refused.error().is(ErrorCode.UNAUTHORIZED) -> leftOut++;
                case Result.Failed<Optional<Lease>>(Problem problem) -> {
                    return new Result.Failed<>(problem);
                }
            }
        }
        return new Result.Done<>(new Listed(leases, leftOut));
    }

    private List<Result<Optional<Lease>>> readAll(List<Long> ids) throws InterruptedException {
        try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE, scheduler.threads("lease-read"))) {
            return FanOut.poll(threads, ids, id -> Result.of(() -> polls.read(id)));
        }
    }

    /** The lease of a key; absent when it has none, or none that the user may see. */
    public Optional<Lease> ofKey(Key key) throws InterruptedException {
        return Result.of(() -> polls.ofKey(key)) instanceof Result.Done<Optional<Lease>>(var lease)
                ? lease
                : Optional.empty();
    }

    /** Grants a lease, and returns its ID. */
    public Result<Long> grant(Duration time) throws InterruptedException {
        return Result.of(() -> actions.grant(time));
    }

    /**
     * Revokes a lease, which removes its keys. Does nothing when its keys are others by now than those shown; only a key that
     * joins at the last moment is removed unseen.
     *
     * @return the lease as it is now, if nothing was done
     */
    public Result<Optional<Lease>> revoke(Lease shown) throws InterruptedException {
        return Result.of(() -> {
            Optional<Lease> other = actions.read(shown.id())
                    .filter(now -> now.keyCount() > shown.keyCount()
                            || !Set.copyOf(shown.keys()).containsAll(now.keys()));
            if (other.isEmpty()) {
                actions.revoke(shown.id());
            }
            return other;
        });
    }

    /**
     * Renews a lease until it ends or the cluster refuses; waits for a cluster that is out of reach.
     *
     * @return the refusal; absent when the lease has ended
     */
    public Optional<Problem> keepAlive(long id) throws InterruptedException {
        Duration pause = RETRY;
        while (true) {
            switch (Polling.read(() -> Result.of(() -> polls.renew(id)))) {
                case Result.Done<Duration>(Duration time)
                when time.isZero() -> {
                    return Optional.empty();
                }
                case Result.Done<Duration>(Duration time) -> pause = time.dividedBy(RENEWALS);
                case Result.Failed<Duration>(Problem problem)
                when problem.mayPass() || problem instanceof Problem.Unknown ->
                    pause = pause.compareTo(RETRY) < 0 ? pause : RETRY;
                case Result.Failed<Duration>(Problem problem) -> {
                    return Optional.of(problem);
                }
            }
            scheduler.sleep(pause);
        }
    }
}
