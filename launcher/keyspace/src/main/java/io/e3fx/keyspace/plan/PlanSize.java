package io.e3fx.keyspace.plan;

import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.keyspace.task.Messages;
import io.e3fx.text.Sizes;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/**
 * How much a plan writes, and whether that fits a cluster's quota. Immutable.
 *
 * @param bytes the size of the keys and values
 * @param storedBytes an estimate of the space that they take in etcd's database. An update takes as much as a new key,
 *     because the old revision stays until it is compacted.
 * @param oversizedCount the number of puts that exceed etcd's default request size limit
 */
public record PlanSize(long bytes, long storedBytes, int oversizedCount) {

    public static final PlanSize NONE = new PlanSize(0, 0, 0);

    private static final int PAGE_BYTES = 4096;

    /** The part of a bbolt page that etcd fills before it starts the next one. */
    private static final int FILLED_BYTES = PAGE_BYTES * 9 / 10;

    /** The revision, the metadata and the page element that are stored with each key. */
    private static final int KEY_OVERHEAD_BYTES = 64;

    /** etcd's default request size limit. A request is admitted only if the file could grow by its size. */
    static final long MAX_REQUEST_BYTES = 3 << 19;

    /** A member whose database would exceed its quota. */
    public record Overflow(long databaseBytes, long peakBytes, long quotaBytes) {
        public String describe(Messages texts) {
            return texts.get("size.overflow", Sizes.text(databaseBytes), Sizes.text(peakBytes), Sizes.text(quotaBytes));
        }
    }

    /** Returns the size of one put. bbolt keeps at least two keys together, in a whole number of pages. */
    static PlanSize ofPut(long keyAndValueBytes) {
        long entry = keyAndValueBytes + KEY_OVERHEAD_BYTES;
        long together = Math.max(2, FILLED_BYTES / entry);
        long stored = Math.ceilDiv(together * entry, PAGE_BYTES) * PAGE_BYTES / together;
        // Branch pages and pages that await reuse add a few percent.
        return new PlanSize(keyAndValueBytes, stored + stored / 20, keyAndValueBytes > MAX_REQUEST_BYTES ? 1 : 0);
    }

    public PlanSize plus(PlanSize other) {
        return new PlanSize(
                bytes + other.bytes, storedBytes + other.storedBytes, oversizedCount + other.oversizedCount);
    }

    PlanSize minus(PlanSize other) {
        return new PlanSize(
                bytes - other.bytes, storedBytes - other.storedBytes, oversizedCount - other.oversizedCount);
    }

    /** Warns of oversized puts. They are still sent, because etcd does not reveal its limit. */
    public Optional<String> warning(Messages texts) {
        return oversizedCount == 0 ? Optional.empty() : Optional.of(texts.get("size.oversized", oversizedCount));
    }

    /** Returns the worst overflow among the members whose quota is known. Any member can raise NOSPACE for all. */
    public Optional<Overflow> overflow(Collection<Maintenance.Status> members) {
        return members.stream()
                .filter(member -> bytes > 0 && member.quotaBytes().isPresent())
                .map(member -> new Overflow(
                        member.bytes(), peakBytes(member), member.quotaBytes().getAsLong()))
                .filter(overflow -> overflow.peakBytes() >= overflow.quotaBytes())
                .max(Comparator.comparingLong(overflow -> overflow.peakBytes() - overflow.quotaBytes()));
    }

    /** Free pages are reused before the file grows. etcd does not report them before 3.4. */
    private long peakBytes(Maintenance.Status member) {
        long inUse = member.bytesInUse() > 0 ? member.bytesInUse() : member.bytes();
        return Math.max(inUse + storedBytes, member.bytes() + Math.min(storedBytes, MAX_REQUEST_BYTES));
    }
}
