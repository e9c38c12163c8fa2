package io.e3fx.node;

import io.e3fx.node.config.Retention;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * Finds the revision up to which the history of the v3 keys is too old to be kept. Each member looks all the time, so that a
 * new leader knows what is old. Confined to the ticker.
 */
final class AutoCompaction {
    /** So much more than what is kept may be there: a tenth, so that not every write is followed by a compaction. */
    private static final int SLACK_PART = 10;

    private final Retention retention;
    private final Deque<Look> looks = new ArrayDeque<>();

    /** The newest revision that is known to be too old. */
    private long oldRevision;

    /** Which revision was the newest at a time. */
    private record Look(long nanos, long revision) {}

    AutoCompaction(Retention retention) {
        this.retention = retention;
    }

    /**
     * The revision to compact now; empty when there is nothing to do.
     *
     * @param revision the newest one
     * @param compactedRevision the revision of the last compaction, -1 before the first
     * @param nanos of the monotonic clock
     */
    OptionalLong due(long revision, long compactedRevision, long nanos) {
        oldRevision = switch (retention) {
            case Retention.Everything _ -> 0;
            case Retention.Revisions(long count) ->
                revision - compactedRevision - count > count / SLACK_PART ? revision - count : compactedRevision;
            case Retention.Period(Duration length) -> newestBefore(length.toNanos(), new Look(nanos, revision));
        };
        return oldRevision > Math.max(compactedRevision, 1) ? OptionalLong.of(oldRevision) : OptionalLong.empty();
    }

    /** The newest revision that was there so long ago already, as far as that is known. */
    private long newestBefore(long lengthNanos, Look now) {
        if (looks.isEmpty() || now.nanos() - looks.getLast().nanos() >= lengthNanos / SLACK_PART) {
            looks.add(now);
        }
        long old = oldRevision;
        while (!looks.isEmpty() && now.nanos() - looks.getFirst().nanos() >= lengthNanos) {
            old = looks.removeFirst().revision();
        }
        return old;
    }
}
