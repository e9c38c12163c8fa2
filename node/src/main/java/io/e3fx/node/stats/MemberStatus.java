package io.e3fx.node.stats;

import java.util.List;

/**
 * A point-in-time view of a member, for metrics.
 *
 * @param store the v2 store
 * @param mvcc the v3 store
 * @param authRevision the revision of the v3 users and roles
 */
public record MemberStatus(Identity identity, Raft raft, Store store, Mvcc mvcc, long authRevision) {
    /**
     * The status of the v3 store.
     *
     * @param bytes the memory used by keys and their history
     * @param quotaBytes the size at which the NOSPACE alarm is raised
     * @param keys the number of keys at the current revision
     */
    public record Mvcc(long revision, long bytes, long quotaBytes, long keys, int watchers) {}

    /**
     * The member's identity and versions.
     *
     * @param serverVersion the etcd version whose API is served
     * @param clusterVersion empty until the leader has set it
     */
    public record Identity(String memberId, String serverVersion, String clusterVersion, boolean isLearner) {}

    /**
     * The Raft status.
     *
     * @param leaderChanges the leader changes seen since startup
     * @param pendingProposals the in-flight proposals from this member's clients
     * @param failedProposals the failed proposals since startup
     */
    public record Raft(
            Role role, long raftTerm, long leaderChanges, Log log, long pendingProposals, long failedProposals) {}

    public enum Role {
        LEADER,
        /** Another member is the leader. */
        FOLLOWER,
        /** No leader is known. */
        LEADERLESS
    }

    /**
     * Raft log indexes.
     *
     * @param first the oldest retained entry
     * @param flushed the last entry synced to the local disk
     * @param committed the last entry replicated to a majority
     * @param applied the last entry applied to the state
     * @param snapshot the index of the latest snapshot, or -1 if there is none
     */
    public record Log(long first, long flushed, long committed, long applied, long snapshot) {}

    /**
     * The status of the v2 store.
     *
     * @param keys the number of keys, excluding directories
     * @param bytes the memory used by the keys
     * @param historyBytes the memory used by the event history for watchers
     */
    public record Store(
            long etcdIndex, long keys, long bytes, long historyBytes, long watchers, List<Operation> operations) {
        public Store {
            operations = List.copyOf(operations);
        }
    }

    /**
     * The counts of one v2 operation.
     *
     * @param kind whether the operation reads or writes. Reads are counted for this member, and writes for the whole
     *     cluster.
     * @param action etcd's name for the operation
     * @param total the total number of requests
     * @param failed how many of them were rejected or found no key
     */
    public record Operation(Kind kind, String action, long total, long failed) {}

    public enum Kind {
        READ,
        WRITE,
        EXPIRY
    }
}
