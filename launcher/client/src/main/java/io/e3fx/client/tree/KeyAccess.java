package io.e3fx.client.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * The keys of one cluster. All methods block. A read throws, and is cancelled by interruption. A write returns its outcome,
 * which is unknown if the thread is interrupted. Thread-safe.
 */
public interface KeyAccess {
    /** The tree node at a path, if any, as of a revision of the responding member. */
    record Lookup(Optional<KeyNode> node, long revision) {}

    /** A count that reflects all changes up to a revision. */
    record Counted(KeyCount count, long revision) {}

    /** Reads what is stored under exactly this name, with its TTL. Only a v2 store can return a directory. */
    Optional<KeyNode> get(TreePath key) throws EtcdException, InterruptedException;

    /**
     * Returns the key or directory that the tree shows at a path. This reads one page of a listing, because the path is
     * a directory if any key lies below it.
     */
    default Optional<KeyNode> findInTree(TreePath path) throws EtcdException, InterruptedException {
        return list(path, Listing.NONE).node();
    }

    /** Reads one node of the tree and streams its children. If the listing throws an exception, the read is aborted. */
    Lookup list(TreePath directory, Listing listing) throws EtcdException, InterruptedException;

    /**
     * Counts the keys that the tree shows below a directory, at any depth. The cost for the member grows with their number.
     * The result is a lower bound if the user may not read them all, or for a large v2 directory.
     */
    Counted countBelow(TreePath directory) throws EtcdException, InterruptedException;

    /** Streams the entries of ranges, page by page. */
    Scan.Coverage scan(Scan scan, Scan.Sink sink) throws EtcdException, InterruptedException;

    /**
     * Scans the entries at and below a path into memory.
     *
     * @param progress receives the number of entries so far, after each page
     * @throws EtcdException with {@code NOT_FOUND} if nothing is at or below a path other than the root, and with
     *     {@code TOO_LARGE} as soon as the bounds are exceeded, even in the middle of a response
     */
    Subtree subtree(TreePath path, Subtree.Bounds bounds, IntConsumer progress)
            throws EtcdException, InterruptedException;

    /** Reads the values that a listing has omitted, without TTLs. Missing and unreadable keys are left out. */
    List<KeyEntry> readAll(List<Key> keys) throws EtcdException, InterruptedException;

    /** When a lease expires; absent if the user may not read it. */
    Optional<Instant> leaseExpiration(long lease) throws EtcdException, InterruptedException;

    WriteOutcome write(Write write);

    /**
     * Applies a mutation in as few transactions as possible. Stops early if the cluster is unavailable.
     *
     * @param maxInFlight the number of concurrent writes, for a store without transactions
     * @param isStopped checked before each request; unlike an interrupt, it lets requests in flight finish
     */
    void apply(Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Mutation.Listener listener);

    /** Returns the revision-based reads; empty if the store has no revisions or transactions (v2). */
    Optional<Revisions> revisions();

    /** Returns the place of a key in this connection's tree: inside the directory of the same name, if one was listed or watched. Sends no request. */
    TreePath locate(Key key);

    /**
     * Returns a view for background tasks, which retries each request for up to a minute or until the task is
     * cancelled.
     */
    KeyAccess withRetries(BooleanSupplier isCancelled);

    /** Replaces the value if the key still has this mod revision. */
    default WriteOutcome save(Key key, Bytes value, Ttl ttl, long modRevision) {
        return write(new Write.Put(key, value, ttl, Guard.modRevision(modRevision)));
    }

    default WriteOutcome create(Key key, Bytes value, Ttl ttl) {
        return write(Write.create(key, value, ttl));
    }

    /**
     * Recreates a deleted key and attaches it to its former lease. The key gets no TTL if the lease is 0 or no longer
     * exists.
     */
    default WriteOutcome restore(Key key, Bytes value, long lease) {
        return create(key, value, lease == 0 ? Ttl.NONE : new Ttl.FormerLease(lease));
    }

    /** Reads the entries in the range of a delete, like {@link #subtree}. */
    default List<KeyEntry> affectedBy(Write.DeletePrefix delete, Subtree.Bounds bounds, IntConsumer progress)
            throws EtcdException, InterruptedException {
        return subtree(TreePath.deletedBy(delete), bounds, progress).entries();
    }

    /** Like {@link #get}, for code that has no path. */
    default Optional<Stored> current(Key key) throws EtcdException, InterruptedException {
        return get(locate(key)).map(KeyNode::stored);
    }
}
