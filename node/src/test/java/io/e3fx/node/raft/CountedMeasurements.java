package io.e3fx.node.raft;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.raft.settings.Measurements;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Counts the measurements that a member reports. */
final class CountedMeasurements implements Measurements {
    final AtomicLong sent = new AtomicLong();
    final AtomicLong received = new AtomicLong();
    final AtomicLong synced = new AtomicLong();
    final AtomicLong snapshots = new AtomicLong();
    final Map<MemberId, AtomicLong> responded = new ConcurrentHashMap<>();
    final Map<MemberId, AtomicLong> heartbeats = new ConcurrentHashMap<>();
    final Map<MemberId, AtomicLong> failed = new ConcurrentHashMap<>();
    final AtomicReference<Duration> longest = new AtomicReference<>(Duration.ZERO);

    long responded(MemberId follower) {
        return count(responded, follower).get();
    }

    long heartbeats(MemberId follower) {
        return count(heartbeats, follower).get();
    }

    long failed(MemberId follower) {
        return count(failed, follower).get();
    }

    @Override
    public void appendSent(MemberId follower, long bytes) {
        sent.incrementAndGet();
    }

    @Override
    public void appendReceived(MemberId leader, long bytes) {
        received.incrementAndGet();
    }

    @Override
    public void appendResponded(MemberId follower, Duration roundTrip) {
        took(roundTrip);
        count(responded, follower).incrementAndGet();
    }

    @Override
    public void heartbeatResponded(MemberId follower, Duration roundTrip) {
        took(roundTrip);
        count(heartbeats, follower).incrementAndGet();
    }

    @Override
    public void appendFailed(MemberId follower) {
        count(failed, follower).incrementAndGet();
    }

    @Override
    public void logSynced(Duration took) {
        took(took);
        synced.incrementAndGet();
    }

    @Override
    public void entryApplied(Duration took) {}

    @Override
    public void snapshotTaken(Duration took) {
        took(took);
        snapshots.incrementAndGet();
    }

    private void took(Duration time) {
        if (!time.isPositive()) {
            throw new AssertionError("took no time: " + time);
        }
        longest.accumulateAndGet(time, (one, other) -> one.compareTo(other) > 0 ? one : other);
    }

    private static AtomicLong count(Map<MemberId, AtomicLong> counts, MemberId follower) {
        return counts.computeIfAbsent(follower, _ -> new AtomicLong());
    }
}
