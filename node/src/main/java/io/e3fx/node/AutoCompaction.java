package io.e3fx.node;

import io.e3fx.capacity.QuotaCompaction;
import io.e3fx.node.config.Retention;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.V3Store;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * Decides up to which revision the v3 history is compacted, based on its age or size. Every member continuously samples
 * its revision with a timestamp, so that it knows the age of past revisions if it becomes the leader. Confined to the
 * ticker thread.
 */
final class AutoCompaction {
    /**
     * The history may grow 1/10 beyond the configured retention before it is compacted. Without this slack, every write
     * would trigger a compaction.
     */
    private static final int SLACK_DIVISOR = 10;

    private final Retention retention;
    private final Deque<Sample> samples = new ArrayDeque<>();

    /** The revision up to which the retention setting allows compaction, as of the last check. */
    private long oldRevision;

    /** The revision that the store had at the time {@code nanos}. */
    private record Sample(long nanos, long revision) {}

    AutoCompaction(Retention retention) {
        this.retention = retention;
    }

    /**
     * Returns the revision to compact to, or empty if no compaction is due.
     *
     * @param nanos the current time of the monotonic clock
     */
    OptionalLong dueRevision(V3Store store, long quotaBytes, long nanos) {
        Keyspace keyspace = store.keyspace();
        long compacted = keyspace.compactedRevision();
        oldRevision = retentionCutoff(retention, keyspace, nanos);
        // To free space, compact the older half of the revisions. This avoids scanning the history for an exact cutoff.
        // Later calls halve it again until enough space is free.
        long due = dependsOnSize() && fillsQuota(store, quotaBytes)
                ? Math.max(oldRevision, Math.ceilDiv(compacted + keyspace.revision(), 2))
                : oldRevision;
        return due > Math.max(compacted, 1) ? OptionalLong.of(due) : OptionalLong.empty();
    }

    /** Whether the retention depends on the store's size, so that a burst of writes can make a compaction urgent. */
    boolean dependsOnSize() {
        return retention instanceof Retention.WithinQuota;
    }

    private long retentionCutoff(Retention rule, Keyspace keyspace, long nanos) {
        long revision = keyspace.revision();
        long compacted = keyspace.compactedRevision();
        return switch (rule) {
            case Retention.Everything _ -> 0;
            case Retention.Revisions(long count) ->
                revision - compacted - count > count / SLACK_DIVISOR ? revision - count : compacted;
            case Retention.Period(Duration length) -> newestBefore(length.toNanos(), new Sample(nanos, revision));
            case Retention.WithinQuota(Retention atMost) -> retentionCutoff(atMost, keyspace, nanos);
        };
    }

    /** Returns whether the history should be compacted to free space. */
    private static boolean fillsQuota(V3Store store, long quotaBytes) {
        Keyspace keyspace = store.keyspace();
        long historyBytes = keyspace.bytes() - keyspace.liveBytes();
        return !keyspace.needsSweep() && QuotaCompaction.isDue(quotaBytes, store.bytes(), historyBytes);
    }

    /** Returns the newest sampled revision that is at least {@code lengthNanos} old. */
    private long newestBefore(long lengthNanos, Sample now) {
        if (samples.isEmpty() || now.nanos() - samples.getLast().nanos() >= lengthNanos / SLACK_DIVISOR) {
            samples.add(now);
        }
        long old = oldRevision;
        while (!samples.isEmpty() && now.nanos() - samples.getFirst().nanos() >= lengthNanos) {
            old = samples.removeFirst().revision();
        }
        return old;
    }
}
