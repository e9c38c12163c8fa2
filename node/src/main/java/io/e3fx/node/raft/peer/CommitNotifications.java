package io.e3fx.node.raft.peer;

import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Decides when the leader must send a follower a message only to report the commit index. Under write load this is
 * unnecessary, because the next append carries the index soon enough. Skipping these messages then halves the message
 * count. Not thread-safe.
 */
final class CommitNotifications {
    private long sentIndex = RaftLog.INVALID_LOG_INDEX;
    private long dueIndex = RaftLog.INVALID_LOG_INDEX;
    private long sampledIndex = RaftLog.INVALID_LOG_INDEX;

    /** Records that this commit index was sent to the follower. */
    void markSent(long committed) {
        sentIndex = Math.max(sentIndex, committed);
    }

    /**
     * Requests that this commit index be sent to the follower immediately, because a request there is waiting for the
     * index.
     */
    void makeDue(long committed) {
        dueIndex = Math.max(dueIndex, committed);
    }

    /**
     * Records the current commit index. An append has until the next call of this method to carry that index to the
     * follower. If none does, the index must be sent in a separate message.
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
     * Whether the follower needs a separate message with the commit index, because no append has carried the index in
     * time.
     *
     * @param followerCommitIndex the commit index that the follower has reported
     */
    boolean isDue(long followerCommitIndex) {
        return Math.max(sentIndex, followerCommitIndex) < dueIndex;
    }
}
