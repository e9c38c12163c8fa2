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

/** Asks the leader about leases, again and again until it answers or the time for a request is over. Thread-safe. */
final class LeaderLeases implements LeaseTimes {
    private final Supplier<Optional<MemberId>> leader;
    private final Function<MemberId, LeaseTimes> members;
    private final Duration most;
    private final Executor later;

    /**
     * Creates it.
     *
     * @param leader the leader, as far as this member knows
     * @param members each answers if it leads, and fails otherwise
     * @param most how long to go on asking
     * @param pause between two attempts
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
