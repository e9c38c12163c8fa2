package io.e3fx.node.raft.peer;

/** The kinds of messages between members, and what is in them. */
public final class PeerCalls {
    /** The longest answer: what a member knows of a cluster with thousands of members. */
    public static final int MOST_ANSWER_BYTES = 1 << 20;

    /** Ratis' messages, each answered with Ratis' reply. */
    static final int VOTE = 1;

    static final int APPEND = 2;
    static final int SNAPSHOT = 3;
    static final int STAND = 4;

    /** One batch, behind the eight bytes of the cluster's ID; answered with nothing once the leader has applied it. */
    static final int PROPOSE = 5;

    /**
     * Asks the leader to make another member leader: behind the eight bytes of the cluster's ID the eight of the member's;
     * answered with nothing once Ratis says that it was elected.
     */
    static final int HAND_OVER = 6;

    /** {@link PeerMessages.Introduction}, answered with {@link PeerMessages.View}. */
    public static final int INTRODUCE = 7;

    /** {@link PeerMessages.Introduction}, answered with {@link PeerMessages.Term}. */
    static final int TERM = 8;

    /**
     * {@link PeerMessages.Introduction} to the leader, answered with the eight bytes of a Raft index: a member that has
     * applied the log up to there holds all that was answered before the call.
     */
    static final int READ_INDEX = 9;

    /**
     * Asks the leader to renew a lease: behind the eight bytes of the cluster's ID the eight of the lease's; answered with
     * the eight of its time in milliseconds, or with nothing if there is no such lease.
     */
    static final int RENEW_LEASE = 10;

    /** Asks the leader for the time that a lease has left, in the form of {@link #RENEW_LEASE}. */
    static final int LEASE_TIME_LEFT = 11;

    /** Nothing, answered with {@link io.e3fx.node.machine.ClusterInfo}: for a process that is no member yet. */
    public static final int TELL = 12;

    /** Nothing, answered with the eight bytes of the largest entry size that the member accepts. */
    static final int MAX_ENTRY_BYTES = 13;

    /**
     * The eight bytes each of the cluster's ID and of the two revisions of a {@link io.e3fx.node.machine.HashRequest}; answered with
     * the four of the hash, or with nothing. A release that hashes differently needs another call, or members raise false alarms.
     */
    static final int HASH = 14;

    private PeerCalls() {}
}
