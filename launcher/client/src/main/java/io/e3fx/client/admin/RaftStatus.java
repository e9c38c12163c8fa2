package io.e3fx.client.admin;

import java.util.List;
import java.util.Optional;

/**
 * One member's view of the consensus. IDs are hexadecimal, indexes are those of the Raft log. Immutable.
 *
 * @param flushedIndex the last entry that the member has fsynced
 * @param etcdIndex the index of the newest change of the v2 keys
 */
public record RaftStatus(
        String memberId,
        Optional<String> leaderId,
        long raftTerm,
        long flushedIndex,
        long committedIndex,
        long appliedIndex,
        long etcdIndex,
        List<String> voterIds,
        List<String> learnerIds) {

    public RaftStatus {
        voterIds = List.copyOf(voterIds);
        learnerIds = List.copyOf(learnerIds);
    }

    public boolean isLeader() {
        return leaderId.equals(Optional.of(memberId));
    }
}
