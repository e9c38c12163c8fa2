package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.MemberId;
import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Prevents an initial member from voting until enough other initial members have persisted its data directory ID.
 *
 * <p>A member that loses its data directory forgets its votes, and could vote twice in one term. Peers that know the
 * old ID can detect the loss and reject the member. Thread-safe.
 */
final class BootstrapVoteGate {
    private final MemberId self;
    private final Predicate<MemberId> isAcceptedBy;
    private final Duration timeout;
    private final LongSupplier nanoTime;
    private final long startNanos;
    private volatile boolean isDone;

    /**
     * Creates the gate and starts its timer.
     *
     * @param isAcceptedBy whether a peer has persisted this member's data directory ID
     * @param timeout how long to wait for all peers before a majority suffices
     */
    BootstrapVoteGate(MemberId self, Predicate<MemberId> isAcceptedBy, Duration timeout, LongSupplier nanoTime) {
        this.self = self;
        this.isAcceptedBy = isAcceptedBy;
        this.timeout = timeout;
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
    }

    /**
     * Whether this member may vote. Once true, the result stays true.
     *
     * @param members all members of the cluster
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
            boolean isLate = nanoTime.getAsLong() - startNanos >= timeout.toNanos();
            isDone = accepted == others || (isLate && isMajority);
        }
        return isDone;
    }
}
