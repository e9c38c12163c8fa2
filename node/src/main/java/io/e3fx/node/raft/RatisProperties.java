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
        // A follower that oversleeps by more than this was paused, and restarts its timer instead of campaigning.
        RaftServerConfigKeys.setSleepDeviationThreshold(properties, election);
        // By default, a leader that steps down after losing its followers waits 10 s before it campaigns again. Shorten
        // the wait to the maximum election timeout, because that member may be the only one whose log is recent enough
        // to win.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, of(timing.maxElectionTimeout()));
        // Batches are deduplicated by sequence number, so Ratis's retry cache is not needed and can expire quickly.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(1, TimeUnit.SECONDS));
    }

    private static void log(RaftProperties properties, RaftSettings.Storage storage, RaftLimits limits) {
        RaftServerConfigKeys.setStorageDir(properties, List.of(storage.log().toFile()));
        // Disable Ratis's metadata entries. They record each new commit index in the log, which costs a third of the
        // throughput. Followers get the commit index from LogSender instead.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // Do not let Ratis combine appends. If it did, a follower could acknowledge entries that it never received
        // (docs/contributing/ratis.md).
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        // Size the appender buffer and the write buffer for the largest log entry, because an entry must fit in each.
        SizeInBytes entry = SizeInBytes.valueOf(limits.entryBytes());
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, entry);
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(limits.entryBytes() + 4096L));
        // Limit the bytes in the log's I/O queue and in pending writes. Both limits default to 64 MB, which exceeds the
        // smallest supported heap.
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
        // Once this many entries have been applied since the last snapshot, Ratis asks for a snapshot after every
        // entry. SnapshotSchedule then decides whether to take one. The threshold is low, because a snapshot that is
        // due earlier must wait for it.
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, Math.min(100, storage.snapshotEntries()));
        // Disable Ratis's automatic snapshot on shutdown. The state machine decides for itself whether one is needed.
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        // Purge entries even if a follower still lacks them; that follower gets a snapshot instead. Otherwise the log
        // would grow without bound while a member is down.
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, limits.retainedEntries());
        // Use small snapshot chunks (the default is 16 MB), because one chunk per follower may be in memory at once.
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf("1MB"));
    }

    private static TimeDuration of(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
