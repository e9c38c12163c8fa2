package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.MemberId;
import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Decides whether enough peers are up to hold the first election after startup. A premature election is safe: it fails
 * and is retried after a timeout. Thread-safe.
 */
final class StartupQuorum {
    private final MemberId self;
    private final Predicate<MemberId> hasResponded;
    private final Timeouts timeouts;
    private final LongSupplier nanoTime;
    private final long startNanos;

    /**
     * How long a starting member waits for its peers.
     *
     * @param all the time to wait for all peers; after that, a majority is enough
     * @param max the time after which the member stops waiting, even without a majority
     */
    record Timeouts(Duration all, Duration max) {}

    /**
     * Creates an instance whose timeouts start now.
     *
     * @param hasResponded whether a peer has responded
     */
    StartupQuorum(MemberId self, Predicate<MemberId> hasResponded, Timeouts timeouts, LongSupplier nanoTime) {
        this.self = self;
        this.hasResponded = hasResponded;
        this.timeouts = timeouts;
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
    }

    /**
     * Whether this member can stop waiting for its peers and start the first election.
     *
     * @param voters all voters known to this member
     */
    boolean isDone(Set<MemberId> voters) {
        long waitedNanos = nanoTime.getAsLong() - startNanos;
        if (waitedNanos >= timeouts.max().toNanos()) {
            return true;
        }
        long others = voters.stream().filter(voter -> !voter.equals(self)).count();
        long responded = voters.stream()
                .filter(voter -> !voter.equals(self))
                .filter(hasResponded)
                .count();
        boolean isMajority = 2 * (responded + 1) > others + 1;
        return responded == others
                || (isMajority && waitedNanos >= timeouts.all().toNanos());
    }
}
