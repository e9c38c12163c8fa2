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

/** The leader's log senders, one per follower. Thread-safe. */
public final class LogSenders {
    private final Map<MemberId, LogSender> byFollower = new ConcurrentHashMap<>();
    private final PeerNetwork network;
    private final Pace pace;
    private final Measurements measurements;

    /**
     * Flow control settings.
     *
     * @param heartbeat the heartbeat interval
     * @param maxInFlight the maximum number of in-flight requests with entries
     */
    public record Pace(Duration heartbeat, int maxInFlight) {}

    public LogSenders(PeerNetwork network, Pace pace, Measurements measurements) {
        this.network = network;
        this.pace = pace;
        this.measurements = measurements;
    }

    /** Creates a sender for a follower; Ratis starts and stops it. */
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

    /** Whether a follower has a sender, and the last attempt to connect to it has not failed. */
    public boolean isReachable(MemberId follower) {
        LogSender sender = byFollower.get(follower);
        return sender != null && sender.link().isReachable();
    }

    /** Returns the replication progress of the followers in {@code configuration}. */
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
     * Sends the commit index to all followers. The follower {@code waiting} gets it immediately, because one of its
     * clients awaits the commit. The others get it after a short delay.
     */
    public void committed(MemberId waiting) {
        for (LogSender sender : byFollower.values()) {
            if (sender.member().equals(waiting)) {
                sender.sendCommitNow();
            } else {
                sender.committed();
            }
        }
    }
}
