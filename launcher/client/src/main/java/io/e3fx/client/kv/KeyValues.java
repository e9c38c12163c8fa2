package io.e3fx.client.kv;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The keys of one cluster, as a flat, ordered map. All methods block. A read throws, and is cancelled by interruption.
 * A write returns its outcome, which is unknown if the thread is interrupted. Thread-safe.
 *
 * <p>A v2 store can scan and count only one whole directory, and throws {@link IllegalArgumentException} for any other
 * range.
 */
public interface KeyValues {
    /** A count that reflects all changes up to a revision. */
    record Counted(KeyCount count, long revision) {}

    /** Reads the entry with exactly this key, including its TTL. */
    Optional<KeyEntry> get(Key key) throws EtcdException, InterruptedException;

    Scan.Coverage scan(Scan scan, Scan.Sink<KeyEntry> sink) throws EtcdException, InterruptedException;

    /**
     * Counts the keys in disjoint ranges. The cost for the member grows with the number of keys. The result is only a
     * lower bound if a v2 directory is large, or if the user may not read all of a range. A range that consists of one
     * unreadable key is ignored.
     */
    Counted count(List<KeyRange> ranges) throws EtcdException, InterruptedException;

    /**
     * Reads the values of keys that were listed without values. The result has no TTLs, and omits missing and
     * unreadable keys. A v2 store returns an empty list, because its listings always include the values.
     */
    List<KeyEntry> readAll(List<Key> keys) throws EtcdException, InterruptedException;

    /**
     * Reads the TTLs of leases concurrently, and omits those that do not exist or that the user may not read. Returns
     * none for a past revision, a snapshot file or a v2 store.
     */
    Map<Long, LeaseTime> leaseTimes(List<Long> leases) throws EtcdException, InterruptedException;

    WriteOutcome write(Write write);

    /**
     * Applies a mutation in as few transactions as possible. Stops early if the cluster is unavailable.
     *
     * @param maxInFlight the number of concurrent writes, for a store without transactions
     * @param isStopped checked before each request; unlike an interrupt, it lets requests in flight finish
     */
    void apply(Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Mutation.Listener listener);

    /** Returns the read operations that need revisions or transactions; empty for v2, which has neither. */
    Optional<Revisions> revisions();

    /** Replaces the value if the key still has this mod revision. */
    default WriteOutcome save(Key key, Bytes value, Ttl ttl, long modRevision) {
        return write(new Write.Put(key, value, ttl, Guard.modRevision(modRevision)));
    }

    default WriteOutcome create(Key key, Bytes value, Ttl ttl) {
        return write(Write.create(key, value, ttl));
    }

    /**
     * Recreates a deleted key and attaches it to its former lease, unless that is 0. The write is rejected if the lease
     * no longer exists.
     */
    default WriteOutcome restore(Key key, Bytes value, long lease) {
        return create(key, value, lease == 0 ? Ttl.NONE : new Ttl.OnLease(lease));
    }
}
