package io.e3fx.node.raft;

/**
 * Says when the next snapshot is due. A member that starts applies the log behind its snapshot in cold code, some thousand
 * changes a second, so the schedule keeps that part short. It lets the log grow by as much as the last snapshot is long, so
 * that a few changes do not write many keys again. Confined to the apply thread.
 */
final class SnapshotSchedule {
    private static final long MIN_CHANGES = 1_000;

    /** Large values fill the disk long before there are so many changes. */
    private static final long MIN_BYTES = 64L << 20;

    /** A start applies fewer changes than these in no time. */
    private static final long MIN_CHANGES_AT_THE_END = 100;

    /** A start takes as long for one byte of the log as for many of a snapshot. */
    private static final long SNAPSHOT_BYTES_PER_LOG_BYTE = 32;

    private final long maxChanges;
    private long changes;
    private long bytes;

    /**
     * Creates it.
     *
     * @param maxChanges behind so many changes one is due however short they are
     */
    SnapshotSchedule(long maxChanges) {
        this.maxChanges = maxChanges;
    }

    /** An entry of the log with so many changes was applied. */
    void applied(int entryChanges, int entryBytes) {
        changes += entryChanges;
        bytes += entryBytes;
    }

    /** Whether a snapshot is due, when the newest one is {@code snapshotBytes} long. */
    boolean isDue(long snapshotBytes) {
        return changes >= maxChanges || ((changes >= MIN_CHANGES || bytes >= MIN_BYTES) && bytes > snapshotBytes);
    }

    /** Whether a snapshot is due before this member stops, so that the next start has less to do. */
    boolean isDueAtTheEnd(long snapshotBytes) {
        return changes >= MIN_CHANGES_AT_THE_END && bytes > snapshotBytes / SNAPSHOT_BYTES_PER_LOG_BYTE;
    }

    /** Notes that a snapshot with all that was applied is there, or is being written. */
    void begin() {
        changes = 0;
        bytes = 0;
    }
}
