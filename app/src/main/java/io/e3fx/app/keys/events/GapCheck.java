package io.e3fx.app.keys.events;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.OptionalLong;

/**
 * Finds out whether watched paths changed during a gap in the watch, without the history and without values. A key
 * that was both created and deleted during the gap leaves no trace. Used once, by one thread.
 */
final class GapCheck {

    /** The number of key names that one check may read for all paths together. */
    static final int MAX_KEYS = 10_000;

    enum Result {
        UNCHANGED,
        CHANGED,
        UNKNOWN
    }

    /**
     * What was known of a path when the gap began.
     *
     * @param revision every change up to this revision was reported
     * @param keys the number of keys at and below the path, if it was known
     */
    record Before(long revision, OptionalLong keys) {}

    private final KeyValues after;
    private long remainingKeys = MAX_KEYS;

    /** Creates a check against the keys as they were at the end of the gap. */
    GapCheck(KeyValues after) {
        this.after = after;
    }

    static List<KeyRange> ranges(TreePath path) {
        return path.isOwnKey() ? List.of(KeyRange.of(path.key())) : path.ranges();
    }

    /** Counts the keys at and below the path; empty if they cannot all be counted. Blocks. */
    OptionalLong count(TreePath path) throws InterruptedException {
        try {
            KeyCount count = after.count(ranges(path)).count();
            return count.precision() == KeyCount.Precision.EXACT ? OptionalLong.of(count.keys()) : OptionalLong.empty();
        } catch (EtcdException _) {
            return OptionalLong.empty();
        }
    }

    /** Compares a path with its earlier state, given its {@link #count}. Blocks. */
    Result compare(TreePath path, Before before, OptionalLong keys) throws InterruptedException {
        if (keys.isEmpty()) {
            return Result.UNKNOWN;
        }
        if (before.keys().isPresent() && !before.keys().equals(keys)) {
            return Result.CHANGED;
        }
        if (keys.getAsLong() > remainingKeys) {
            return Result.UNKNOWN;
        }
        remainingKeys -= keys.getAsLong();
        LongSummaryStatistics revisions = new LongSummaryStatistics();
        try {
            for (KeyRange range : ranges(path)) {
                var _ = after.scan(
                        new Scan(range, /* wantsValues= */ false, Bytes.EMPTY),
                        entry -> revisions.accept(entry.modRevision()));
            }
        } catch (EtcdException _) {
            return Result.UNKNOWN;
        }
        if (revisions.getMax() > before.revision()) {
            return Result.CHANGED;
        }
        // Only the earlier count would reveal a deletion.
        return before.keys().isPresent() ? Result.UNCHANGED : Result.UNKNOWN;
    }
}
