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

/** How Ratis is set up, each departure from its defaults with its reason. */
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
        TimeDuration election = of(timing.election());
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, election);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, of(timing.longestElection()));
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, of(timing.append()));
        // A leader that was frozen for longer than an election takes is no leader any more.
        RaftServerConfigKeys.setSleepDeviationThreshold(properties, election);
        // A leader that lost its followers may stand again as soon as other members may: it may be
        // the only one whose log is long enough. By default it waits for 10 s.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, of(timing.longestElection()));
        // Otherwise Ratis closes a server after a minute's freeze, such as a laptop's sleep.
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(3650, TimeUnit.DAYS));
        // Batches have a sequence against repetition, so Ratis need not remember them.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(1, TimeUnit.SECONDS));
    }

    private static void log(RaftProperties properties, RaftSettings.Storage storage, RaftLimits limits) {
        RaftServerConfigKeys.setStorageDir(properties, List.of(storage.log().toFile()));
        // An entry for each commit costs a third of the speed; a LogSender tells followers.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // With it a follower acknowledges entries that it never gets (docs/ratis.md).
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        // These go together: an entry must fit into the appender's buffer and the write buffer.
        SizeInBytes entry = SizeInBytes.valueOf(limits.entryBytes());
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, entry);
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(limits.entryBytes() + 4096L));
        // By default either takes 64 MB, more than the smallest heap that a member may have.
        SizeInBytes queued = SizeInBytes.valueOf(limits.queuedBytes());
        RaftServerConfigKeys.Log.setQueueByteLimit(properties, queued);
        RaftServerConfigKeys.Write.setByteLimit(properties, queued);
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(limits.segmentBytes()));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(limits.segmentBytes()));
        // Memory keeps entries for followers that are only a little behind.
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, limits.cachedBytes() / limits.segmentBytes());
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf(limits.cachedBytes()));
        // Purge as soon as a whole file is behind the snapshot.
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    }

    private static void snapshots(RaftProperties properties, RaftSettings.Storage storage, RaftLimits limits) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        // Ratis asks with each entry from here on; SnapshotSchedule decides.
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, Math.min(100, storage.snapshotEntries()));
        // A member that stops writes its snapshot itself, where that pays.
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        // A follower that is further behind gets the snapshot. Without this setting the log of a
        // pair with one member down grows for ever.
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, limits.keptEntries());
        // Some pieces of a snapshot are on their way at a time; by default each has 16 MB.
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf("1MB"));
    }

    private static TimeDuration of(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
