package io.e3fx.node.raft.peer;

import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Decides when a follower needs a separate message with the commit index. Under write load the next append carries the
 * index soon enough, which halves the number of messages. Not thread-safe.
 */
final class CommitNotifications {
    private long sent = RaftLog.INVALID_LOG_INDEX;
    private long due = RaftLog.INVALID_LOG_INDEX;
    private long seen = RaftLog.INVALID_LOG_INDEX;

    /** Records that this commit index was sent to the follower. */
    void markSent(long committed) {
        sent = Math.max(sent, committed);
    }

    /** Requests that this commit index be sent immediately, because a request on the follower is waiting for it. */
    void makeDue(long committed) {
        due = Math.max(due, committed);
    }

    /**
     * Records the current commit index. The index that the previous call recorded now becomes due for a separate
     * message, unless an append has already carried it.
     *
     * @return whether the commit index has advanced, in which case this method must be called again later
     */
    boolean sample(long committed) {
        boolean hasMoved = seen < committed;
        makeDue(seen);
        seen = committed;
        return hasMoved;
    }

    /**
     * Whether the commit index must be sent in a separate message.
     *
     * @param known the commit index that the follower has reported
     */
    boolean isDue(long known) {
        return Math.max(sent, known) < due;
    }
}
