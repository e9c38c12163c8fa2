package io.e3fx.node.raft.peer;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.RaftDetails;
import io.e3fx.node.peer.PeerNetwork;
import io.e3fx.node.raft.settings.Measurements;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** The senders that bring the log to the followers while this member leads. Thread-safe. */
public final class LogSenders {
    private final Map<MemberId, LogSender> byFollower = new ConcurrentHashMap<>();
    private final PeerNetwork network;
    private final Pace pace;
    private final Measurements measurements;

    /**
     * How much is sent.
     *
     * @param heartbeat the interval of heartbeats
     * @param mostUnanswered how many requests with entries may be on their way
     */
    public record Pace(Duration heartbeat, int mostUnanswered) {}

    /**
     * Creates it without a sender.
     *
     * @param network the connections to the followers
     * @param pace how much is sent
     * @param measurements hears of what is sent and answered
     */
    public LogSenders(PeerNetwork network, Pace pace, Measurements measurements) {
        this.network = network;
        this.pace = pace;
        this.measurements = measurements;
    }

    /** A sender to a follower; Ratis starts and stops it. */
    LogSender open(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        MemberId member = RatisPeers.memberId(follower.getId()).orElseThrow();
        LogSender sender = new LogSender(
                server,
                state,
                follower,
                new LogSender.Parts(member, network.link(member), pace, measurements, this::closed));
        byFollower.put(member, sender);
        return sender;
    }

    private void closed(LogSender sender) {
        byFollower.remove(sender.member(), sender);
        network.close(sender.member(), sender.link());
    }

    /** The followers that have a sender. */
    public Set<MemberId> followers() {
        return Set.copyOf(byFollower.keySet());
    }

    /** The progress of those followers that are in {@code configuration}. */
    public List<RaftDetails.Follower> followers(RaftConfiguration configuration) {
        return byFollower.values().stream()
                .map(LogAppender::getFollower)
                .filter(follower -> configuration.getPeer(follower.getId()) != null)
                .flatMap(follower -> details(follower).stream())
                .sorted(Comparator.comparing(RaftDetails.Follower::member))
                .toList();
    }

    private static Optional<RaftDetails.Follower> details(FollowerInfo follower) {
        return RatisPeers.memberId(follower.getId())
                .map(id -> new RaftDetails.Follower(
                        id,
                        follower.getNextIndex(),
                        follower.getMatchIndex(),
                        Duration.ofMillis(follower.getLastRpcResponseTime().elapsedTimeMs())));
    }

    /**
     * Has each follower hear of the commit index: soon, but this one at once, where a client waits for what is committed.
     */
    public void committed(MemberId waiting) {
        for (LogSender sender : byFollower.values()) {
            if (sender.member().equals(waiting)) {
                sender.tellCommit();
            } else {
                sender.committed();
            }
        }
    }
}
