package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.MemberId;
import java.util.HashSet;
import java.util.Set;

/**
 * The voters, as Ratis knows them. Immutable.
 *
 * @param isReadyLeader whether this member is the leader and has applied all entries committed before its term
 * @param raftTerm the current term
 * @param current the voters after the latest change in the log
 * @param previous the voters before that change; empty if no change is in progress
 * @param isCommitted whether this configuration is known to be committed
 */
public record VoterConfiguration(
        boolean isReadyLeader, long raftTerm, Set<MemberId> current, Set<MemberId> previous, boolean isCommitted) {
    public VoterConfiguration {
        current = Set.copyOf(current);
        previous = Set.copyOf(previous);
    }

    boolean isSettled() {
        return previous.isEmpty() && isCommitted;
    }

    /** Whether these members include a majority of the current voters, and of the previous ones during a change. */
    public boolean isMajority(Set<MemberId> some) {
        return isMajority(some, current) && (previous.isEmpty() || isMajority(some, previous));
    }

    private static boolean isMajority(Set<MemberId> some, Set<MemberId> group) {
        return 2 * group.stream().filter(some::contains).count() > group.size();
    }

    /** Returns the union of the current and previous voters. */
    public Set<MemberId> all() {
        Set<MemberId> all = new HashSet<>(current);
        all.addAll(previous);
        return all;
    }
}
