package io.e3fx.keyspace.plan;

import io.e3fx.client.kv.Ttl;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which lease a restored key gets, and whether the user must ask for that. A key with a lease is usually a
 * lock, a leader's name or a registration. Without its lease it would outlive its owner. If it is now on another
 * lease, it belongs to another client. If its lease is alive, so is its owner, who may have released it on purpose. Immutable.
 *
 * @param ttl what the restore writes
 * @param isGone whether the key had a lease that no longer exists
 * @param otherLease the lease that the key is attached to now, if that is not its former one; otherwise 0
 */
public record RestoredLease(Ttl ttl, boolean isGone, long otherLease) {
    /**
     * Counts the keys that need consent, by reason.
     *
     * @param permanent those whose lease is gone, and that get none
     * @param replaced those whose lease is gone, and that get a new one
     * @param taken those that are now on another lease
     * @param alive the others, which get their former lease
     */
    public record Counts(long permanent, long replaced, long taken, long alive) {
        public static Counts of(List<RestoredLease> leases) {
            long gone = leases.stream().filter(RestoredLease::isGone).count();
            long permanent = leases.stream()
                    .filter(lease -> lease.isGone() && lease.ttl().equals(Ttl.NONE))
                    .count();
            return new Counts(
                    permanent,
                    gone - permanent,
                    leases.stream().filter(lease -> lease.otherLease() != 0).count(),
                    leases.stream()
                            .filter(lease -> lease.otherLease() == 0 && lease.ttl() instanceof Ttl.OnLease)
                            .count());
        }
    }

    /**
     * Decides for one key. A key that gets its former lease is skipped if that lease expires before the write, so a
     * restore never writes anything but what its preview showed.
     *
     * @param former the lease of the version to restore, or 0
     * @param storedTtl the TTL of that lease in a snapshot; the history of a cluster has no TTLs
     * @param current the key's lease now; 0 if it has none or does not exist
     * @param liveLeases contains {@code former} if that lease exists
     */
    public static RestoredLease of(long former, Optional<Duration> storedTtl, long current, Set<Long> liveLeases) {
        long other = current == former ? 0 : current;
        if (former == 0) {
            return new RestoredLease(Ttl.NONE, false, other);
        }
        if (liveLeases.contains(former)) {
            return new RestoredLease(new Ttl.OnLease(former), false, other);
        }
        Ttl ttl =
                storedTtl.<Ttl>map(left -> new Ttl.Shared(former, Ttl.of(left))).orElse(Ttl.NONE);
        return new RestoredLease(ttl, true, other);
    }

    /** Whether the key has or had a lease, and so is restored only if the user selects it, or confirms a warning. */
    public boolean needsConsent() {
        return isGone || otherLease != 0 || ttl instanceof Ttl.OnLease;
    }
}
