package io.e3fx.node.machine;

import io.e3fx.node.cluster.MemberId;
import java.time.Duration;
import java.util.List;

/**
 * This member's Raft status, for display and metrics only. The values are not read atomically.
 *
 * @param leaderChanges the number of leader changes seen since startup
 * @param followers empty unless this member is the leader
 */
public record RaftDetails(Log log, Proposals proposals, long leaderChanges, List<Follower> followers) {
    public RaftDetails {
        followers = List.copyOf(followers);
    }

    /**
     * Raft log indexes; each is -1 if there is no such entry yet.
     *
     * @param first the oldest retained entry
     * @param last the newest entry
     * @param flushed the last entry on this member's disk
     * @param committed the last entry replicated to a majority
     * @param applied the last entry applied to this member's state
     * @param snapshot the last entry in the newest snapshot
     */
    public record Log(long first, long last, long flushed, long committed, long applied, long snapshot) {}

    /**
     * Counts of the proposals made through this member.
     *
     * @param pending proposals awaiting a response
     * @param failed proposals since startup that failed or had an unknown outcome
     */
    public record Proposals(long pending, long failed) {}

    /**
     * The leader's view of a follower.
     *
     * @param nextIndex the next entry to send
     * @param matchIndex the last entry known to match the leader's log
     * @param sinceResponse the time since the follower's last response
     */
    public record Follower(MemberId member, long nextIndex, long matchIndex, Duration sinceResponse) {}
}
