package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.MemberId;
import java.util.HashSet;
import java.util.Set;

/**
 * The voters, as Ratis knows them. Immutable.
 *
 * @param leads whether this member leads and has applied all that was committed before its term
 * @param raftTerm the current term
 * @param current the voters, with the change that is in the log
 * @param previous the voters before that change; empty without one
 * @param isCommitted whether this configuration is known to be committed
 */
public record VoterConfiguration(
        boolean leads, long raftTerm, Set<MemberId> current, Set<MemberId> previous, boolean isCommitted) {
    public VoterConfiguration {
        current = Set.copyOf(current);
        previous = Set.copyOf(previous);
    }

    boolean isSettled() {
        return previous.isEmpty() && isCommitted;
    }

    /** Returns the union of the current and previous voters. */
    public Set<MemberId> all() {
        Set<MemberId> all = new HashSet<>(current);
        all.addAll(previous);
        return all;
    }
}
