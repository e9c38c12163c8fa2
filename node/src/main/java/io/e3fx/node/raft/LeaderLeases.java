package io.e3fx.node.raft;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.LeaseTimes;
import io.e3fx.node.machine.NotCommittedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Forwards lease requests to the leader, retrying until it responds or the request times out. Thread-safe. */
final class LeaderLeases implements LeaseTimes {
    private final Supplier<Optional<MemberId>> leader;
    private final Function<MemberId, LeaseTimes> leasesByMember;
    private final Duration timeout;
    private final Executor retryExecutor;

    /**
     * Creates a forwarder.
     *
     * @param leader supplies the known leader
     * @param leasesByMember returns a member's lease service, which fails unless that member is the leader
     * @param timeout how long to keep retrying
     * @param pause the delay between attempts
     */
    LeaderLeases(
            Supplier<Optional<MemberId>> leader,
            Function<MemberId, LeaseTimes> leasesByMember,
            Duration timeout,
            Duration pause) {
        this.leader = leader;
        this.leasesByMember = leasesByMember;
        this.timeout = timeout;
        this.retryExecutor = CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public CompletableFuture<Optional<Duration>> renew(long lease) {
        return callLeader(times -> times.renew(lease), System.nanoTime() + timeout.toNanos());
    }

    @Override
    public CompletableFuture<Optional<Duration>> remainingTtl(long lease) {
        return callLeader(times -> times.remainingTtl(lease), System.nanoTime() + timeout.toNanos());
    }

    private CompletableFuture<Optional<Duration>> callLeader(
            Function<LeaseTimes, CompletableFuture<Optional<Duration>>> request, long endNanos) {
        return leader.get()
                .map(leasesByMember)
                .map(request)
                .orElseGet(() -> CompletableFuture.failedFuture(new NotCommittedException("there is no leader")))
                .exceptionallyComposeAsync(
                        failure -> System.nanoTime() - endNanos < 0
                                ? callLeader(request, endNanos)
                                : CompletableFuture.failedFuture(new NotCommittedException(
                                        "cannot get lease information from the leader: " + failure.getMessage())),
                        retryExecutor);
    }
}
