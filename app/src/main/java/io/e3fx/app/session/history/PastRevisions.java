package io.e3fx.app.session.history;

import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import java.util.OptionalLong;

/** The keys as they were at earlier revisions. Thread-safe. */
public interface PastRevisions {

    /**
     * The threshold for detecting a bulk load or a mass delete. A history read that the user has not asked for avoids
     * revisions whose key counts differ by more than this number.
     */
    int MAX_COUNT_DIFFERENCE = 30_000;

    /** Parses a revision, or a negative offset from the newest revision. Accepts digit grouping, as in 1,204. */
    static OptionalLong parse(String typed) {
        String digits = typed.strip().replaceAll("[,.'\u2019\\h](?=\\d{3}(?!\\d))", "");
        return digits.matches("-?[1-9]\\d{0,17}") ? OptionalLong.of(Long.parseLong(digits)) : OptionalLong.empty();
    }

    interface Condition {
        boolean holdsAt(long revision) throws EtcdException, InterruptedException;
    }

    record Range(long oldest, long newest) {
        /**
         * Finds the first revision that meets the condition. The condition must be false at the oldest revision and
         * true at the newest.
         */
        public long bisect(Condition condition) throws EtcdException, InterruptedException {
            if (newest - oldest <= 1) {
                return newest;
            }
            long middle = oldest + (newest - oldest) / 2;
            return (condition.holdsAt(middle) ? new Range(oldest, middle) : new Range(middle, newest))
                    .bisect(condition);
        }
    }

    /**
     * Returns the range of readable revisions. Blocks.
     *
     * @param knownOldest the oldest readable revision that the caller knows of; if it is still readable, only two
     *     requests are needed
     */
    Range available(long knownOldest) throws EtcdException, InterruptedException;

    /**
     * Returns a read-only view of the keys at the given revision, which must be positive. Reads fail if the revision is
     * not available. They report lease IDs but no TTLs.
     */
    KeyAccess keysAt(long revision);

    /** Finds out what a revision, which must be positive, changed at or below a path. Blocks. */
    RevisionChanges changesAt(TreePath top, long revision, RevisionChanges.Effort effort)
            throws EtcdException, InterruptedException;
}
