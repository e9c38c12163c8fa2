package io.e3fx.node.raft.peer;

import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Decides when a follower needs a separate message with the commit index. Under write load, the next append carries the
 * index soon enough, and omitting the separate message halves the number of messages. Not thread-safe.
 */
final class CommitNotifications {
    private long sentIndex = RaftLog.INVALID_LOG_INDEX;
    private long dueIndex = RaftLog.INVALID_LOG_INDEX;
    private long sampledIndex = RaftLog.INVALID_LOG_INDEX;

    /** Records that this commit index was sent to the follower. */
    void markSent(long committed) {
        sentIndex = Math.max(sentIndex, committed);
    }

    /** Requests that this commit index be sent immediately, because a request on the follower is waiting for it. */
    void makeDue(long committed) {
        dueIndex = Math.max(dueIndex, committed);
    }

    /**
     * Records the current commit index. The index that the previous call recorded now becomes due for a separate
     * message, unless an append has already carried it.
     *
     * @return whether the commit index has advanced, in which case this method must be called again later
     */
    boolean sample(long committed) {
        boolean hasMoved = sampledIndex < committed;
        makeDue(sampledIndex);
        sampledIndex = committed;
        return hasMoved;
    }

    /**
     * Whether the commit index must be sent in a separate message.
     *
     * @param followerCommitIndex the commit index that the follower has reported
     */
    boolean isDue(long followerCommitIndex) {
        return Math.max(sentIndex, followerCommitIndex) < dueIndex;
    }
}
