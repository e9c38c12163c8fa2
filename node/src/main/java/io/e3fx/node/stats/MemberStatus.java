package io.e3fx.node.stats;

import java.util.List;

/**
 * The state of a member at one moment, for metrics.
 *
 * @param identity its identity
 * @param raft its part in the consensus
 * @param store the keys of the v2 API
 * @param mvcc the keys of the v3 API
 */
public record MemberStatus(Identity identity, Raft raft, Store store, Mvcc mvcc) {
    /**
     * Keys with their history.
     *
     * @param revision the newest
     * @param bytes the memory that they take
     * @param quotaBytes the size at which the NOSPACE alarm is raised
     * @param keys how many exist at the newest revision
     */
    public record Mvcc(long revision, long bytes, long quotaBytes, long keys) {}

    /**
     * The identity.
     *
     * @param memberId the member's ID
     * @param serverVersion the release of etcd whose API this is
     * @param clusterVersion the version of the cluster; empty until the leader has set it
     * @param isLearner whether the member is a learner
     */
    public record Identity(String memberId, String serverVersion, String clusterVersion, boolean isLearner) {}

    /**
     * The consensus.
     *
     * @param role the present role of this member
     * @param raftTerm the current term
     * @param leaderChanges how many new leaders it has seen since the start
     * @param log indexes of the log
     * @param pendingProposals commands of this member's clients that are not answered yet
     * @param failedProposals commands that failed, since the start
     */
    public record Raft(
            Role role, long raftTerm, long leaderChanges, Log log, long pendingProposals, long failedProposals) {}

    /** The role of a member. */
    public enum Role {
        /** It leads. */
        LEADER,
        /** Another one leads. */
        LED,
        /** It knows no leader. */
        LEADERLESS
    }

    /**
     * Indexes of the log.
     *
     * @param first oldest entry kept
     * @param flushed forced to this disk
     * @param committed known to a majority
     * @param applied part of the state
     * @param snapshot of the newest snapshot, -1 for none
     */
    public record Log(long first, long flushed, long committed, long applied, long snapshot) {}

    /**
     * The keys of the v2 API.
     *
     * @param etcdIndex the newest index of the keyspace
     * @param keys files in it
     * @param bytes the memory that they take
     * @param historyBytes the memory of the events that are kept for watchers
     * @param watchers how many watchers wait
     * @param operations the counts of operations
     */
    public record Store(
            long etcdIndex, long keys, long bytes, long historyBytes, long watchers, List<Operation> operations) {
        /** Keeps a copy. */
        public Store {
            operations = List.copyOf(operations);
        }
    }

    /**
     * One kind of operation.
     *
     * @param kind reads are this member's own, writes those of the cluster
     * @param action etcd's word
     * @param times how often it was asked for
     * @param refused how often of these it was refused, or found nothing
     */
    public record Operation(Kind kind, String action, long times, long refused) {}

    /** The kind of an operation. */
    public enum Kind {
        READ,
        WRITE,
        EXPIRY
    }
}
