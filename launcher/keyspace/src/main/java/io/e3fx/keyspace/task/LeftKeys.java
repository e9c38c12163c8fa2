package io.e3fx.keyspace.task;

/** Counts the keys that a task is known to have left unchanged, including those of a directory. Immutable. */
public record LeftKeys(int keptCount, int skippedCount, int failedCount) {
    public static final LeftKeys NONE = new LeftKeys(0, 0, 0);

    public enum Reason {
        /** The key exists, and the task has protected it: it is newer than the preview, or was not selected. */
        KEPT,
        /** There was nothing to write, for example because the key is gone, or the preview has said that it is skipped. */
        SKIPPED,
        /** An error has prevented the write. */
        FAILED
    }

    public LeftKeys plus(Reason reason, int count) {
        return switch (reason) {
            case KEPT -> new LeftKeys(keptCount + count, skippedCount, failedCount);
            case SKIPPED -> new LeftKeys(keptCount, skippedCount + count, failedCount);
            case FAILED -> new LeftKeys(keptCount, skippedCount, failedCount + count);
        };
    }

    /** Removes keys whose conflicts may come from the task's own writes. A conflict counts as kept or skipped. */
    public LeftKeys withoutDoubtful(int count) {
        int kept = Math.min(count, keptCount);
        int skipped = Math.min(count - kept, skippedCount);
        return new LeftKeys(keptCount - kept, skippedCount - skipped, failedCount - (count - kept - skipped));
    }

    public int count() {
        return keptCount + skippedCount + failedCount;
    }
}
