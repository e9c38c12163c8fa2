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
    private final Predicate<MemberId> isMet;
    private final Patience patience;
    private final LongSupplier nanoTime;
    private final long beganNanos;

    /**
     * The startup timeouts.
     *
     * @param all how long to wait for all peers before a majority suffices
     * @param most the maximum total wait
     */
    record Patience(Duration all, Duration most) {}

    /**
     * Starts the wait.
     *
     * @param isMet whether a peer has responded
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
     * @param voters all voters known to this member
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
