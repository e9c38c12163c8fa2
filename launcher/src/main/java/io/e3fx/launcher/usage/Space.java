package io.e3fx.launcher.usage;

import io.e3fx.keyspace.task.QuotaGuard;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The breakdown of a database's size, and its quota.
 *
 * @param databaseBytes the size that counts against the quota
 * @param quotaBytes absent if unknown; {@link Long#MAX_VALUE} if disabled
 */
public record Space(long databaseBytes, List<Part> parts, OptionalLong quotaBytes) {
    /** The default of etcd's {@code --quota-backend-bytes}. */
    public static final long DEFAULT_QUOTA_BYTES = QuotaGuard.DEFAULT_QUOTA_BYTES;

    public enum Kind {
        /** The space used by the current keys and values, as far as they were scanned. */
        LIVE,
        /** Earlier versions and deleted keys in a snapshot. */
        HISTORY,
        /**
         * The space that a member uses for old revisions and storage overhead: its size in use, minus the live data.
         */
        HISTORY_AND_OVERHEAD,
        /**
         * The used space that a partial scan did not account for: history, overhead and the keys that were not read.
         */
        UNSCANNED,
        /** The space that defragmentation would release. */
        FREE,
        /** The free pages and storage overhead of a snapshot: all space that is neither live data nor history. */
        FREE_AND_OVERHEAD;

        /** Returns whether the size is an estimate: the member's reported size in use, minus the scanned bytes. */
        public boolean isEstimate() {
            return this == HISTORY_AND_OVERHEAD || this == UNSCANNED;
        }
    }

    public record Part(Kind kind, long bytes) {}

    public Space {
        parts = List.copyOf(parts);
    }

    static Space ofSnapshot(long databaseBytes, long liveBytes, long historyBytes) {
        return new Space(
                databaseBytes,
                List.of(
                        new Part(Kind.LIVE, liveBytes),
                        new Part(Kind.HISTORY, historyBytes),
                        new Part(Kind.FREE_AND_OVERHEAD, Math.max(0, databaseBytes - liveBytes - historyBytes))),
                OptionalLong.empty());
    }

    /**
     * Builds the breakdown from the sizes that a member reports. etcd updates these sizes only when it commits a
     * backend batch, so they can be smaller than {@code liveBytes}. A negative difference counts as zero.
     */
    static Space ofMember(long databaseBytes, long inUseBytes, long liveBytes, boolean isFullScan, OptionalLong quota) {
        return new Space(
                databaseBytes,
                List.of(
                        new Part(Kind.LIVE, liveBytes),
                        new Part(
                                isFullScan ? Kind.HISTORY_AND_OVERHEAD : Kind.UNSCANNED,
                                Math.max(0, inUseBytes - liveBytes)),
                        new Part(Kind.FREE, Math.max(0, databaseBytes - inUseBytes))),
                quota);
    }

    /** Returns the quota, or etcd's default if the quota is unknown. Empty if the quota is disabled. */
    public OptionalLong limitBytes() {
        long limit = quotaBytes.orElse(DEFAULT_QUOTA_BYTES);
        return limit == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(limit);
    }

    /**
     * Parses the quota from a {@code /metrics} response. Returns {@code Long.MAX_VALUE} for a disabled quota, which
     * etcd reports as a negative number.
     */
    public static OptionalLong parseQuota(String metrics) {
        long bytes = parseMetric(metrics, "etcd_server_quota_backend_bytes");
        return bytes == 0 ? OptionalLong.empty() : OptionalLong.of(bytes < 0 ? Long.MAX_VALUE : bytes);
    }

    /** Returns the value of a metric without labels, or 0 if it is missing. */
    public static long parseMetric(String metrics, String name) {
        Matcher line = Pattern.compile("^" + name + " (-?[0-9]+(?:\\.[0-9]+)?(?:[eE]\\+?[0-9]+)?)$", Pattern.MULTILINE)
                .matcher(metrics);
        return line.find() ? (long) Double.parseDouble(line.group(1)) : 0;
    }
}
