package io.e3fx.keyspace.plan;

import io.e3fx.keyspace.task.Messages;
import io.e3fx.keyspace.task.QuotaGuard;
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

    /** etcd's default request size limit. A request is admitted only if the file could grow by its size. */
    static final long MAX_REQUEST_BYTES = 3 << 19;

    /** A member whose database would come too near its quota, or exceed it. */
    public record Overflow(long databaseBytes, long peakBytes, long quotaBytes) {
        public String describe(Messages texts) {
            return texts.get("size.overflow", Sizes.text(databaseBytes), Sizes.text(peakBytes), Sizes.text(quotaBytes));
        }
    }

    /** Warns of oversized puts. They are still sent, because etcd does not reveal its limit. */
    public Optional<String> warning(Messages texts) {
        return oversizedCount == 0 ? Optional.empty() : Optional.of(texts.get("size.oversized", oversizedCount));
    }

    /** Returns the worst overflow among the members whose quota is known. Any member can raise NOSPACE for all. */
    public Optional<Overflow> overflow(Collection<QuotaGuard.Database> members) {
        return members.stream()
                .filter(member -> bytes > 0 && member.quotaBytes().isPresent())
                .map(member -> new Overflow(
                        member.bytes(), peakBytes(member), member.quotaBytes().getAsLong()))
                .filter(overflow -> overflow.peakBytes() >= QuotaGuard.usableBytes(overflow.quotaBytes()))
                .max(Comparator.comparingLong(overflow -> overflow.peakBytes() - overflow.quotaBytes()));
    }

    /** Free pages are reused before the file grows. etcd does not report them before 3.4. */
    private long peakBytes(QuotaGuard.Database member) {
        long inUse = member.bytesInUse() > 0 ? member.bytesInUse() : member.bytes();
        return Math.max(inUse + storedBytes, member.bytes() + Math.min(storedBytes, MAX_REQUEST_BYTES));
    }
}
