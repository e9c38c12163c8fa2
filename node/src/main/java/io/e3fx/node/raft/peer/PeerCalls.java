package io.e3fx.node.raft.peer;

/** The peer message kinds and their payloads. */
public final class PeerCalls {
    /** The maximum response size, enough for the cluster info of thousands of members. */
    public static final int MAX_RESPONSE_BYTES = 1 << 20;

    /** The kinds from here to {@link #START_ELECTION} carry Ratis's own requests and replies. */
    static final int VOTE = 1;

    static final int APPEND = 2;
    static final int SNAPSHOT = 3;
    static final int START_ELECTION = 4;

    /** Request: the cluster ID (8 bytes) and a batch. Response: empty, once the leader has applied the batch. */
    static final int PROPOSE = 5;

    /**
     * Transfers leadership. Request: the cluster ID and target member ID (8 bytes each). Response: empty, once Ratis
     * reports the transfer.
     */
    static final int TRANSFER_LEADERSHIP = 6;

    /** Request: {@link PeerMessages.Handshake}. Response: {@link PeerMessages.View}. */
    public static final int HANDSHAKE = 7;

    /** Request: {@link PeerMessages.Handshake}. Response: {@link PeerMessages.Term}. */
    static final int TERM = 8;

    /**
     * Request, to the leader: {@link PeerMessages.Handshake}. Response: a Raft index (8 bytes) that covers every
     * write acknowledged before the call.
     */
    static final int READ_INDEX = 9;

    /**
     * Request, to the leader: the cluster ID and lease ID (8 bytes each). Response: the TTL in milliseconds (8 bytes),
     * or empty if the lease does not exist.
     */
    static final int RENEW_LEASE = 10;

    /** Asks the leader for a lease's remaining TTL; same payloads as {@link #RENEW_LEASE}. */
    static final int LEASE_TIME_LEFT = 11;

    /**
     * Used by a process that is not a member yet. Request: empty. Response: {@link io.e3fx.node.machine.ClusterInfo}.
     */
    public static final int CLUSTER_INFO = 12;

    /** Request: empty. Response: the maximum entry size that the member accepts (8 bytes). */
    static final int MAX_ENTRY_BYTES = 13;

    /**
     * Request: the cluster ID and the two revisions of a {@link io.e3fx.node.machine.HashRequest} (8 bytes each).
     * Response: the hash (4 bytes), or empty if the member cannot compute it. A new hash algorithm needs a new message
     * kind; otherwise members of different releases would raise false corruption alarms.
     */
    static final int HASH = 14;

    private PeerCalls() {}
}
