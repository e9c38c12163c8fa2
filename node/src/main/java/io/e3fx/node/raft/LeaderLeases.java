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
    private final Function<MemberId, LeaseTimes> members;
    private final Duration most;
    private final Executor later;

    /**
     * Creates a forwarder.
     *
     * @param leader supplies the known leader
     * @param members returns a member's lease service, which fails unless that member is the leader
     * @param most how long to keep retrying
     * @param pause the delay between attempts
     */
    LeaderLeases(
            Supplier<Optional<MemberId>> leader,
            Function<MemberId, LeaseTimes> members,
            Duration most,
            Duration pause) {
        this.leader = leader;
        this.members = members;
        this.most = most;
        this.later = CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public CompletableFuture<Optional<Duration>> renew(long lease) {
        return ask(times -> times.renew(lease), System.nanoTime() + most.toNanos());
    }

    @Override
    public CompletableFuture<Optional<Duration>> left(long lease) {
        return ask(times -> times.left(lease), System.nanoTime() + most.toNanos());
    }

    private CompletableFuture<Optional<Duration>> ask(
            Function<LeaseTimes, CompletableFuture<Optional<Duration>>> question, long endNanos) {
        return leader.get()
                .map(members)
                .map(question)
                .orElseGet(() -> CompletableFuture.failedFuture(new NotCommittedException("there is no leader")))
                .exceptionallyComposeAsync(
                        failure -> System.nanoTime() - endNanos < 0
                                ? ask(question, endNanos)
                                : CompletableFuture.failedFuture(new NotCommittedException(
                                        "cannot get lease information from the leader: " + failure.getMessage())),
                        later);
    }
}
