package io.e3fx.keyspace.task;

import io.e3fx.text.Sizes;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/**
 * The space that a change needs in etcd's database. Immutable.
 *
 * @param storedBytes an estimate of what it stores. Old revisions stay until they are compacted, so an update takes as
 *     much as a new key, and a delete adds a tombstone.
 * @param requestBytes what etcd charges for its largest transaction; 0 if it only deletes
 */
public record Growth(long storedBytes, long requestBytes) {
    public static final Growth NONE = new Growth(0, 0);

    /** A change that stores no more than this is like a single save. */
    static final long SMALL_BYTES = 16 << 10;

    /** A member whose database would come too near its quota, or exceed it. */
    public record Overflow(long databaseBytes, long peakBytes, long quotaBytes) {
        public String describe(Messages texts) {
            return texts.get("size.overflow", Sizes.text(databaseBytes), Sizes.text(peakBytes), Sizes.text(quotaBytes));
        }
    }

    public static Growth ofDeletes(int keyCount, long meanKeyBytes) {
        StoredSize size = new StoredSize();
        for (int i = 0; i < keyCount; i++) {
            size.addDelete(meanKeyBytes);
        }
        return size.growth();
    }

    public Growth plus(Growth other) {
        return new Growth(storedBytes + other.storedBytes, Math.max(requestBytes, other.requestBytes));
    }

    public boolean onlyDeletes() {
        return requestBytes == 0;
    }

    /** Returns the worst overflow among the members whose quota is known. Any member can raise NOSPACE for all. */
    public Optional<Overflow> overflow(Collection<QuotaGuard.Database> members) {
        if (onlyDeletes() && storedBytes <= SMALL_BYTES) {
            return Optional.empty();
        }
        return members.stream()
                .flatMap(member ->
                        overflow(
                                member.bytes(),
                                member.usedBytes(),
                                member.quotaBytes().orElse(Long.MAX_VALUE))
                                .stream())
                .max(Comparator.comparingLong(overflow -> overflow.peakBytes() - overflow.quotaBytes()));
    }

    /** Free pages are reused before the file grows, but etcd admits a put only if the file could grow by its size. */
    Optional<Overflow> overflow(long fileBytes, long usedBytes, long quotaBytes) {
        boolean fits = usedBytes + storedBytes < QuotaGuard.usableBytes(quotaBytes);
        boolean isAdmitted = onlyDeletes() || fileBytes + requestBytes < quotaBytes;
        long peakBytes = Math.max(usedBytes + storedBytes, fileBytes + requestBytes);
        return fits && isAdmitted ? Optional.empty() : Optional.of(new Overflow(fileBytes, peakBytes, quotaBytes));
    }
}
