package io.e3fx.node.raft.peer;

/** The peer message kinds and their payloads. */
public final class PeerCalls {
    /** The maximum response size, enough for the cluster info of thousands of members. */
    public static final int MAX_RESPONSE_BYTES = 1 << 20;

    /**
     * A Raft vote request. This message kind and the following ones, up to {@link #START_ELECTION}, carry Ratis's own
     * requests and replies.
     */
    static final int VOTE = 1;

    public static final int APPEND = 2;
    public static final int SNAPSHOT = 3;
    static final int START_ELECTION = 4;

    /**
     * Forwards a batch of commands to the leader. Request: the cluster ID (8 bytes) and the batch. Response: empty,
     * once the leader has applied the batch.
     */
    static final int PROPOSE = 5;

    /**
     * Transfers leadership. Request: the cluster ID and target member ID (8 bytes each). Response: empty, once Ratis
     * reports the transfer.
     */
    static final int TRANSFER_LEADERSHIP = 6;

    /** The peer handshake. Request: {@link PeerMessages.Handshake}. Response: {@link PeerMessages.View}. */
    public static final int HANDSHAKE = 7;

    /**
     * Asks a member for its current Raft term. Request: {@link PeerMessages.Handshake}. Response:
     * {@link PeerMessages.Term}.
     */
    static final int TERM = 8;

    /**
     * Asks the leader for the read index of a linearizable read. Request: {@link PeerMessages.Handshake}. Response: a
     * Raft index (8 bytes) that covers every write acknowledged before the call.
     */
    static final int READ_INDEX = 9;

    /**
     * Asks the leader to renew a lease. Request: the cluster ID and lease ID (8 bytes each). Response: the TTL in
     * milliseconds (8 bytes), or empty if the lease does not exist.
     */
    static final int RENEW_LEASE = 10;

    /** Asks the leader for a lease's remaining TTL; same payloads as {@link #RENEW_LEASE}. */
    static final int LEASE_TIME_LEFT = 11;

    /**
     * Asks for the cluster info on behalf of a process that has no log yet. Request: empty. Response:
     * {@link io.e3fx.node.machine.ClusterInfo}.
     */
    public static final int CLUSTER_INFO = 12;

    /**
     * Asks for the size of the largest log entry that the member accepts. Request: empty. Response: the size (8 bytes).
     */
    static final int MAX_ENTRY_BYTES = 13;

    /**
     * Asks a member for its store's hash. Request: the cluster ID and the two revisions of a
     * {@link io.e3fx.node.machine.HashRequest} (8 bytes each). Response: the hash (4 bytes), or empty if the member
     * cannot compute it.
     *
     * <p>If the hash algorithm changes, add a new message kind. Otherwise members of different releases would raise
     * false corruption alarms.
     */
    static final int HASH = 14;

    /**
     * A {@link #HANDSHAKE} of an initial member. Request: the digest of its initial state (8 bytes), and the handshake.
     * Fails with the reason {@code NOT_DONE} if the recipient has another digest.
     */
    static final int HANDSHAKE_WITH_DIGEST = 15;

    private PeerCalls() {}
}
