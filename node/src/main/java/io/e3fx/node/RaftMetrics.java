package io.e3fx.node;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.raft.settings.Measurements;
import io.e3fx.node.stats.MemberCounters;
import io.e3fx.node.stats.Metrics;
import io.e3fx.node.stats.PeerMetrics;
import java.time.Duration;

/**
 * Forwards measurements from {@code raft} to the counters in {@code stats}, which keeps the two packages independent.
 * Thread-safe.
 */
final class RaftMetrics implements Measurements {
    private final SavedReadCounts reads;
    private final MemberCounters stats;
    private final Metrics metrics;
    private final PeerMetrics peers;

    RaftMetrics(SavedReadCounts reads) {
        this.reads = reads;
        this.stats = reads.stats();
        this.metrics = stats.metrics();
        this.peers = metrics.peers();
    }

    @Override
    public void appendSent(MemberId follower, long bytes) {
        stats.self().appendSent(bytes);
        peers.sent(follower.text(), bytes);
    }

    @Override
    public void appendReceived(MemberId leader, long bytes) {
        stats.self().appendReceived(bytes);
        peers.received(leader.text(), bytes);
    }

    @Override
    public void appendResponded(MemberId follower, Duration roundTrip) {
        stats.followers().succeeded(follower.text(), roundTrip);
        peers.succeeded(follower.text(), roundTrip);
    }

    /** Updates only the peer metrics. As in etcd, heartbeats are not counted in /v2/stats/leader. */
    @Override
    public void heartbeatResponded(MemberId follower, Duration roundTrip) {
        peers.succeeded(follower.text(), roundTrip);
    }

    @Override
    public void appendFailed(MemberId follower) {
        stats.followers().failed(follower.text());
        peers.failed(follower.text());
    }

    @Override
    public void logSynced(Duration took) {
        metrics.logSynced(took);
    }

    @Override
    public void entryApplied(Duration took) {
        metrics.entryApplied(took);
    }

    @Override
    public void snapshotTaken(Duration took) {
        metrics.snapshotTaken(took);
        reads.save();
    }
}
