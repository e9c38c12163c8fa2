package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.MemberId;
import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Decides whether enough of the other members are there to begin an election after a start. An election that begins too early
 * is safe: it fails, and the next one comes after a timeout. Thread-safe.
 */
final class StartupQuorum {
    private final MemberId self;
    private final Predicate<MemberId> isMet;
    private final Patience patience;
    private final LongSupplier nanoTime;
    private final long beganNanos;

    /**
     * How long a member waits.
     *
     * @param all for all others; then a majority is enough
     * @param most at most; then it waits for nobody
     */
    record Patience(Duration all, Duration most) {}

    /**
     * Begins to wait now.
     *
     * @param self this member
     * @param isMet whether another member has answered
     * @param patience how long to wait
     * @param nanoTime the time
     */
    StartupQuorum(MemberId self, Predicate<MemberId> isMet, Patience patience, LongSupplier nanoTime) {
        this.self = self;
        this.isMet = isMet;
        this.patience = patience;
        this.nanoTime = nanoTime;
        this.beganNanos = nanoTime.getAsLong();
    }

    /**
     * Whether the wait is over.
     *
     * @param voters all that have a vote, as far as this member knows
     */
    boolean isDone(Set<MemberId> voters) {
        long waitedNanos = nanoTime.getAsLong() - beganNanos;
        if (waitedNanos >= patience.most().toNanos()) {
            return true;
        }
        long others = voters.stream().filter(voter -> !voter.equals(self)).count();
        long met = voters.stream()
                .filter(voter -> !voter.equals(self))
                .filter(isMet)
                .count();
        boolean isMajority = 2 * (met + 1) > others + 1;
        return met == others || (isMajority && waitedNanos >= patience.all().toNanos());
    }
}
