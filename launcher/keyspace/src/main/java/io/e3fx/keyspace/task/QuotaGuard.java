package io.e3fx.keyspace.task;

import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Watches the databases grow during one task, and rejects the round of transactions that could raise NOSPACE. It
 * measures more often as the space runs out. Deletes count, but always pass, because they are how space is freed.
 * Free pages count as space while the file is at least one transaction below the quota. A member whose status is denied
 * is measured by its metrics. Confined to one thread.
 */
public final class QuotaGuard {
    /** The default of etcd's {@code --quota-backend-bytes}. */
    public static final long DEFAULT_QUOTA_BYTES = 2L << 30;

    private static final long MAX_RESERVE_BYTES = 16 << 20;

    /** Larger values need adjacent pages, which the free pages of a database may not offer. */
    private static final int SINGLE_PAGE_VALUE_BYTES = 1024;

    /** A backend commit copies the last leaf of the key tree, which holds up to this many values however large they are. */
    private static final int COPIED_VALUES = 4;

    /** The guard expects a database to grow by at most this many times the estimate. */
    private static final int MAX_GROWTH_FACTOR = 8;

    /** A size omits the writes since the last backend commit, which by default happens every 100 ms. */
    private static final Duration COMMIT_DELAY = Duration.ofMillis(300);

    /** Other clients write too, so even a measurement that showed much space expires. */
    private static final Duration MAX_AGE = Duration.ofSeconds(2);

    /**
     * The database of one member.
     *
     * @param bytes the allocated size, which etcd compares with the quota
     * @param quotaBytes absent if unknown; {@link Long#MAX_VALUE} if disabled
     */
    public record Database(long bytes, long bytesInUse, OptionalLong quotaBytes) {
        /** Before 3.4, etcd reports only the allocated size. */
        long usedBytes() {
            return bytesInUse > 0 ? bytesInUse : bytes;
        }
    }

    /** Measures the members that respond and reveal their size. */
    @FunctionalInterface
    public interface Gauge {
        List<Database> read() throws InterruptedException;
    }

    private record Round(long estimatedBytes, long endedNanos, long bytesInUseBefore) {}

    private final Gauge gauge;
    private final Scheduler scheduler;

    /** The finished rounds that the last measurement may not include. */
    private final List<Round> unmeasured = new ArrayList<>();

    private List<Database> databases = List.of();
    private OptionalLong measuredNanos = OptionalLong.empty();
    private long lastRoundBytes;
    private long estimatedBytes;
    private long maxValueBytes;
    private long initialBytesInUse;
    private double growthFactor = 1;
    private boolean assumesDefaultQuota;

    public QuotaGuard(Gauge gauge, Scheduler scheduler) {
        this.gauge = gauge;
        this.scheduler = scheduler;
    }

    /** Returns the part of a quota that a task may fill. The rest is left to other clients. */
    public static long usableBytes(long quotaBytes) {
        return quotaBytes - Math.min(quotaBytes / 100, MAX_RESERVE_BYTES);
    }

    /** Returns why the transactions must not be sent, or else counts them as sent. Earlier rounds must have ended. */
    Optional<TaskFailure.NearQuota> check(List<List<Write>> transactions) throws InterruptedException {
        if (lastRoundBytes > 0) {
            unmeasured.add(new Round(lastRoundBytes, scheduler.nanoTime(), bytesInUse()));
            lastRoundBytes = 0;
        }
        List<Write> writes = transactions.stream().flatMap(List::stream).toList();

        StoredSize size = new StoredSize();
        for (Write write : writes) {
            size.addPut(bytes(write));
            maxValueBytes = Math.max(maxValueBytes, write.value().size());
        }
        long maxOps = transactions.stream().mapToLong(List::size).max().orElseThrow();
        boolean passes =
                writes.stream().allMatch(Write::isDelete) || estimatedBytes + size.bytes() <= Growth.SMALL_BYTES;
        long requestBytes =
                transactions.stream().mapToLong(QuotaGuard::chargedBytes).max().orElseThrow();
        Optional<Database> full = passes
                ? Optional.empty()
                : findFull(size.bytes() + StoredSize.PUT_OVERHEAD_BYTES * maxOps, requestBytes);
        lastRoundBytes = full.isEmpty() ? size.bytes() : 0;
        estimatedBytes += lastRoundBytes;
        return full.map(
                member -> new TaskFailure.NearQuota(writes.getFirst().key(), bytes(member), member.quotaBytes()));
    }

    /** Reports that the last round wrote nothing, for example because etcd rejected it as too large. */
    void discardLastRound() {
        estimatedBytes -= lastRoundBytes;
        lastRoundBytes = 0;
    }

    private static long chargedBytes(List<Write> transaction) {
        return transaction.stream()
                .mapToLong(write -> bytes(write) + StoredSize.PUT_OVERHEAD_BYTES)
                .sum();
    }

    private Optional<Database> findFull(long roundBytes, long requestBytes) throws InterruptedException {
        boolean isRecent = measuredNanos.isPresent()
                && scheduler.since(measuredNanos.getAsLong()).compareTo(MAX_AGE) < 0;
        if (isRecent && overflowing(roundBytes, requestBytes, MAX_GROWTH_FACTOR).isEmpty()) {
            return Optional.empty();
        }
        measure();
        if (!unmeasured.isEmpty()
                && overflowing(roundBytes, requestBytes, 2 * growthFactor).isPresent()) {
            // Too little space is left to rely on an estimate of the recent rounds.
            scheduler.sleep(COMMIT_DELAY);
            measure();
        }
        return overflowing(roundBytes, requestBytes, growthFactor);
    }

    private Optional<Database> overflowing(long roundBytes, long requestBytes, double factor) {
        long unmeasuredBytes =
                unmeasured.stream().mapToLong(Round::estimatedBytes).sum();
        long storedBytes = (long) (factor * (roundBytes + unmeasuredBytes)) + COPIED_VALUES * maxValueBytes;
        Growth growth = new Growth(storedBytes, maxValueBytes > SINGLE_PAGE_VALUE_BYTES ? storedBytes : requestBytes);
        long unknownQuota = assumesDefaultQuota ? DEFAULT_QUOTA_BYTES : Long.MAX_VALUE;
        return databases.stream()
                .filter(member -> growth.overflow(
                                bytes(member), bytesInUse(), member.quotaBytes().orElse(unknownQuota))
                        .isPresent())
                .findFirst();
    }

    private void measure() throws InterruptedException {
        long committedNanos = scheduler.nanoTime() - COMMIT_DELAY.toNanos();
        List<Database> found = gauge.read();
        measuredNanos = OptionalLong.of(scheduler.nanoTime());
        if (found.isEmpty()) {
            return;
        }
        boolean isFirst = databases.isEmpty();
        databases = found;
        // An unchanged size proves nothing, because a member may commit its backend less often.
        unmeasured.removeIf(
                round -> round.endedNanos() - committedNanos <= 0 && round.bytesInUseBefore() != bytesInUse());
        if (isFirst) {
            initialBytesInUse = bytesInUse();
            // The real quota may be larger, so a task that starts near the default, or is continued there, may pass it.
            assumesDefaultQuota = found.stream().allMatch(member -> member.bytes() < DEFAULT_QUOTA_BYTES * 9 / 10);
        }
        growthFactor = Math.clamp(
                (double) (bytesInUse() - initialBytesInUse) / Math.max(Growth.SMALL_BYTES, estimatedBytes),
                1,
                MAX_GROWTH_FACTOR);
    }

    private static long bytes(Write write) {
        return (long) write.key().bytes().size() + write.value().size();
    }

    /** A member that lags will soon hold as much as the others. */
    private long bytes(Database member) {
        return Math.max(member.bytes(), bytesInUse());
    }

    private long bytesInUse() {
        return databases.stream().mapToLong(Database::usedBytes).max().orElse(0);
    }
}
