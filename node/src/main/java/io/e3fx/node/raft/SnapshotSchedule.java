package io.e3fx.node.raft;

/**
 * Decides when the next snapshot is due. Confined to the apply thread.
 *
 * <p>Frequent snapshots keep startup fast. A starting member replays the log entries after its snapshot, and with a
 * cold JIT it manages only a few thousand changes per second.
 *
 * <p>However, a few changes should not cause a large keyspace to be rewritten. So the log after a snapshot may grow as
 * large as that snapshot.
 */
final class SnapshotSchedule {
    private static final long MIN_CHANGES = 1_000;

    /**
     * A snapshot can be due once the log has grown by this many bytes, even with fewer than {@link #MIN_CHANGES}
     * changes. Otherwise a few large values could fill the disk before a snapshot is taken.
     */
    private static final long MIN_BYTES = 64L << 20;

    /** The minimum number of changes for a snapshot on shutdown. Replaying fewer changes takes negligible time. */
    private static final long MIN_CHANGES_ON_STOP = 100;

    /** At startup, replaying one byte of log takes as long as loading this many bytes of snapshot. */
    private static final long SNAPSHOT_BYTES_PER_LOG_BYTE = 32;

    private final long maxChanges;
    private long changes;
    private long bytes;

    /**
     * Creates a schedule.
     *
     * @param maxChanges the number of changes after which a snapshot is due, regardless of their size
     */
    SnapshotSchedule(long maxChanges) {
        this.maxChanges = maxChanges;
    }

    /** Records an applied log entry. */
    void applied(int entryChanges, int entryBytes) {
        changes += entryChanges;
        bytes += entryBytes;
    }

    /** Whether a snapshot is due, given the size of the latest one. */
    boolean isDue(long snapshotBytes) {
        return changes >= maxChanges || ((changes >= MIN_CHANGES || bytes >= MIN_BYTES) && bytes > snapshotBytes);
    }

    /** Whether a snapshot is due before this member stops, so that the next start has less to do. */
    boolean isDueOnStop(long snapshotBytes) {
        return changes >= MIN_CHANGES_ON_STOP && bytes > snapshotBytes / SNAPSHOT_BYTES_PER_LOG_BYTE;
    }

    /** Resets the counters when a snapshot of the current state is started or loaded. */
    void reset() {
        changes = 0;
        bytes = 0;
    }
}
