package io.e3fx.node.machine;

import io.e3fx.node.cluster.MemberId;
import java.time.Duration;
import java.util.List;

/**
 * The state of this member's part in the consensus: for displays and metrics, not for decisions. The numbers are read one
 * after the other, so they may be of slightly different moments.
 *
 * @param log how far the log is
 * @param proposals the commands that this member's clients wait for
 * @param leaderChanges how many new leaders this member has seen since its start
 * @param followers the followers of a leader; empty on all others
 */
public record RaftDetails(Log log, Proposals proposals, long leaderChanges, List<Follower> followers) {
    /** Keeps a copy. */
    public RaftDetails {
        followers = List.copyOf(followers);
    }

    /**
     * Indexes of the log (raftIndex); -1 where there is none yet.
     *
     * @param first the oldest entry that is kept
     * @param last the newest entry
     * @param flushed up to here it is on this member's disk
     * @param committed up to here a majority has it
     * @param applied up to here it is in this member's state
     * @param snapshot of the newest snapshot
     */
    public record Log(long first, long last, long flushed, long committed, long applied, long snapshot) {}

    /**
     * Commands that this member's clients have given it.
     *
     * @param pending those that are not answered yet
     * @param failed those that got no answer from the cluster, since the start
     */
    public record Proposals(long pending, long failed) {}

    /**
     * One follower as the leader sees it.
     *
     * @param member the follower
     * @param nextIndex the next entry for it
     * @param matchIndex the last entry that it shares with the leader's log
     * @param sinceAnswer how long ago it answered last
     */
    public record Follower(MemberId member, long nextIndex, long matchIndex, Duration sinceAnswer) {}
}
