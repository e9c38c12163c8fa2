package io.e3fx.node.raft;

import io.e3fx.node.raft.peer.PeerTransport;
import io.e3fx.node.raft.settings.RaftSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Configures Ratis, and documents each deviation from its defaults. */
final class RatisProperties {
    private RatisProperties() {}

    static RaftProperties of(RaftSettings settings, RaftLimits limits) {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, new PeerTransport());
        timing(properties, settings.timing());
        log(properties, settings.storage(), limits);
        snapshots(properties, settings.storage(), limits);
        return properties;
    }

    private static void timing(RaftProperties properties, RaftSettings.Timing timing) {
        TimeDuration election = of(timing.electionTimeout());
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, election);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, of(timing.maxElectionTimeout()));
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, of(timing.appendTimeout()));
        // A leader that was paused for longer than the election timeout must step down.
        RaftServerConfigKeys.setSleepDeviationThreshold(properties, election);
        // By default, a leader that steps down after losing its followers waits 10 s before it campaigns again. Wait
        // only the maximum election timeout, because it may be the only member with an up-to-date log.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, of(timing.maxElectionTimeout()));
        // Keep running after a long pause, such as a laptop's sleep. By default, Ratis closes a server that was paused
        // for a minute.
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(3650, TimeUnit.DAYS));
        // Batches are deduplicated by sequence number, so Ratis's retry cache is not needed and can expire quickly.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(1, TimeUnit.SECONDS));
    }

    private static void log(RaftProperties properties, RaftSettings.Storage storage, RaftLimits limits) {
        RaftServerConfigKeys.setStorageDir(properties, List.of(storage.log().toFile()));
        // Disable Ratis's metadata entries, which record each commit in the log and cost a third of the throughput.
        // LogSender sends the commit index instead.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // Do not let Ratis combine appends: a follower would acknowledge entries that it never received
        // (docs/ratis.md).
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        // An entry must fit in both the appender buffer and the write buffer.
        SizeInBytes entry = SizeInBytes.valueOf(limits.entryBytes());
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, entry);
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(limits.entryBytes() + 4096L));
        // Set both queue limits, because their default of 64 MB exceeds the smallest supported heap.
        SizeInBytes queued = SizeInBytes.valueOf(limits.queuedBytes());
        RaftServerConfigKeys.Log.setQueueByteLimit(properties, queued);
        RaftServerConfigKeys.Write.setByteLimit(properties, queued);
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(limits.segmentBytes()));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(limits.segmentBytes()));
        // Cache recent entries for slightly lagging followers.
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, limits.cachedBytes() / limits.segmentBytes());
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf(limits.cachedBytes()));
        // Purge a segment as soon as a snapshot covers it.
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    }

    private static void snapshots(RaftProperties properties, RaftSettings.Storage storage, RaftLimits limits) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        // Past this threshold, Ratis requests a snapshot after every entry, and SnapshotSchedule decides whether to
        // take one. Keep the threshold low, so that it never delays a snapshot that is due.
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, Math.min(100, storage.snapshotEntries()));
        // Disable Ratis's snapshot on shutdown, because the state machine decides for itself whether to take one then.
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        // Purge entries even if a follower lacks them, or the log would grow without bound while a member is down. That
        // follower gets a snapshot instead.
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, limits.retainedEntries());
        // Use small snapshot chunks (the default is 16 MB), because one chunk per follower may be in memory at once.
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf("1MB"));
    }

    private static TimeDuration of(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
