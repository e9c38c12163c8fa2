package io.e3fx.capacity;

/** Decides when {@code --auto-compaction-near-quota} compacts the v3 history to free space. */
public final class QuotaCompaction {
    /**
     * A compaction to free space runs only if the history occupies more than 1/100 of the quota. Without this minimum,
     * a nearly full store would be compacted constantly, which would cancel every lagging watch.
     */
    private static final int MIN_GAIN_DIVISOR = 100;

    private QuotaCompaction() {}

    /** Whether less than a quarter of the quota is free. No compaction is due before that. */
    public static boolean isNearQuota(long quotaBytes, long usedBytes) {
        return quotaBytes - usedBytes < quotaBytes / 4;
    }

    /**
     * Whether the store is near its quota, and its history is larger than the free space.
     *
     * @param historyBytes the part of {@code usedBytes} that a compaction can free
     */
    public static boolean isDue(long quotaBytes, long usedBytes, long historyBytes) {
        long minGainBytes = Math.max(quotaBytes - usedBytes, quotaBytes / MIN_GAIN_DIVISOR);
        return isNearQuota(quotaBytes, usedBytes) && historyBytes > minGainBytes;
    }
}
