package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.MemberId;
import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Keeps a founder from voting until enough other founders have written down the number of its data directory. A founder that
 * has lost its directory has forgotten its votes; the others know it by the new number, and it cannot vote a second time.
 * Thread-safe.
 */
final class FounderVoteGate {
    private final MemberId self;
    private final Predicate<MemberId> isAcceptedBy;
    private final Duration patience;
    private final LongSupplier nanoTime;
    private final long beganNanos;
    private volatile boolean isDone;

    /**
     * Begins to wait now.
     *
     * @param self this member
     * @param isAcceptedBy whether another member has written the number down
     * @param patience how long to wait for all others; then a majority is enough
     * @param nanoTime the time
     */
    FounderVoteGate(MemberId self, Predicate<MemberId> isAcceptedBy, Duration patience, LongSupplier nanoTime) {
        this.self = self;
        this.isAcceptedBy = isAcceptedBy;
        this.patience = patience;
        this.nanoTime = nanoTime;
        this.beganNanos = nanoTime.getAsLong();
    }

    /**
     * Whether this member may vote. A member that may vote once may vote for ever.
     *
     * @param members all that there are
     */
    boolean isDone(Set<MemberId> members) {
        if (!isDone) {
            long others =
                    members.stream().filter(member -> !member.equals(self)).count();
            long accepted = members.stream()
                    .filter(member -> !member.equals(self))
                    .filter(isAcceptedBy)
                    .count();
            boolean isMajority = 2 * (accepted + 1) > others + 1;
            boolean isLate = nanoTime.getAsLong() - beganNanos >= patience.toNanos();
            isDone = accepted == others || (isLate && isMajority);
        }
        return isDone;
    }
}
