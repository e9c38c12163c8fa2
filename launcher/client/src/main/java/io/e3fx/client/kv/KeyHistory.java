package io.e3fx.client.kv;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads past changes to keys, which the cluster retains until compaction. Thread-safe. Calls block, like those of
 * {@code ClusterClient}.
 */
public interface KeyHistory {

    /**
     * The number of revisions that a read covers by default. History is read with a watch, for which etcd scans every
     * revision since the start revision, even for a single key. The number is limited because etcd blocks writes during
     * that scan.
     */
    long DEFAULT_REVISIONS = 10_000;

    /**
     * The revisions that a read covered.
     *
     * @param firstRevision the oldest revision covered; 1 if the read began with the empty store
     * @param lastRevision the store's revision when the read began
     * @param isCompacted whether the revisions before the first one are known to be compacted
     * @param isConfirmed whether all changes in these revisions are known to have been read
     */
    record Coverage(long firstRevision, long lastRevision, boolean isCompacted, boolean isConfirmed) {
        /** Whether the cluster may have older changes. */
        public boolean hasOlder() {
            return firstRevision > 1 && !isCompacted;
        }

        /** Whether the read is known to have found every change that the cluster still retains. */
        public boolean isExhaustive() {
            return isConfirmed && !hasOlder();
        }
    }

    /** The limit for the next read when the user asks to look further back. */
    static long nextMaxRevisions(long maxRevisions) {
        return Math.clamp(2 * maxRevisions, DEFAULT_REVISIONS, Long.MAX_VALUE / 2);
    }

    /**
     * Reads recent changes, oldest first for each key. A change includes the previous value, if there was one, but no
     * TTL.
     *
     * @param key the key whose changes to read, or {@link Key#EMPTY} for all keys
     * @param below an optional prefix range whose changes are also read; the prefix must start with {@code key}
     * @param maxRevisions how many of the cluster's newest revisions to search
     * @param sink receives each change on the calling thread
     */
    Coverage readChanges(Key key, Optional<KeyRange> below, long maxRevisions, Consumer<? super WriteEvent> sink)
            throws EtcdException, InterruptedException;

    /** Returns a view that may omit previous values, which spares the member a read for each change. */
    default KeyHistory withoutPreviousValues() {
        return this;
    }
}
