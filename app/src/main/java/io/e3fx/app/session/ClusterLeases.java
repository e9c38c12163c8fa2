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

/** The leases of a cluster. Methods block and are cancelled by interruption. Thread-safe. */
public final class ClusterLeases {

    /** The list is limited because each lease requires a separate request. */
    static final int MOST = 1000;

    private static final int AT_ONCE = 16;

    /** The maximum delay before retrying a renewal that got no response. */
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** Renewals per TTL, so that lost renewals can be tolerated. */
    private static final int RENEWALS = 3;

    /**
     * The current leases.
     *
     * @param leases sorted by ID
     * @param leftOut the number of leases omitted because they exceed {@link #MOST} or have keys that the user may not
     *     read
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
     * Creates an instance for one cluster.
     *
     * @param actions sends user-initiated requests
     * @param polls sends periodic requests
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
     * Revokes a lease, deleting its keys, unless keys have been attached since it was shown. The check is not atomic: a
     * key attached just after it is deleted too.
     *
     * @return the current lease if it was not revoked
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
     * Renews a lease until it is gone or the cluster rejects the renewal. Retries while the cluster is unreachable.
     *
     * @return the rejection; absent if the lease has expired or was revoked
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
