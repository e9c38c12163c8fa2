package io.e3fx.client.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.transport.FailureCause;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * Adds the key tree to the flat model: the listings, walks and watches that take paths and return nodes.
 *
 * <p>{@code TreePath.key} and {@code range} lead to the flat model, and {@code findPath} leads back. Quoting depends on
 * the separator, so a message prints a path or {@code Key.toString(separator)}.
 */
public interface KeyAccess extends KeyValues {
    /** The result of looking up a path: the tree node, if any, and the revision at which the member read it. */
    record Lookup(Optional<KeyNode> node, long revision) {}

    /** Reads the node at a path. Unlike {@link #get}, this method also finds v2 directories. */
    Optional<KeyNode> getAt(TreePath path) throws EtcdException, InterruptedException;

    /**
     * Returns the key or directory that the tree shows at a path. The path is a directory if any key lies below it, so
     * this method reads one page of its children.
     */
    default Optional<KeyNode> findInTree(TreePath path) throws EtcdException, InterruptedException {
        return list(path, Listing.NONE).node();
    }

    /**
     * Reads one node of the tree and passes its children to {@code listing} as they arrive. If {@code listing} throws
     * an exception, the read is aborted.
     */
    Lookup list(TreePath directory, Listing listing) throws EtcdException, InterruptedException;

    /** Like {@link #list}, for a view. A path below a v2 key is then missing like any other, instead of an error. */
    default Lookup lookUp(TreePath path, Listing listing) throws EtcdException, InterruptedException {
        try {
            return list(path, listing);
        } catch (RejectedException rejected) {
            if (!rejected.is(FailureCause.BELOW_KEY)) {
                throw rejected;
            }
            return new Lookup(Optional.empty(), rejected.error().etcdIndex().orElse(0));
        }
    }

    /**
     * Watches a directory recursively. The caller closes the stream.
     *
     * @param since the first index to report; 0 for only future changes
     * @throws EtcdException with {@code COMPACTED}, here or from the stream, if that index is no
     *     longer in the history
     */
    WatchStream follow(TreePath directory, long since) throws EtcdException, InterruptedException;

    Scan.Coverage walk(Walk walk, Scan.Sink<KeyRow> sink) throws EtcdException, InterruptedException;

    /**
     * Scans the entries at and below a path into memory.
     *
     * @param progress receives the number of entries so far, after each page
     * @throws EtcdException with {@code NOT_FOUND} if nothing is at or below a path other than the root, and with
     *     {@code TOO_LARGE} as soon as the bounds are exceeded, even in the middle of a response
     */
    Subtree subtree(TreePath path, ReadBounds bounds, IntConsumer progress) throws EtcdException, InterruptedException;

    /** Returns the plain path of a key, without sending a request. */
    TreePath locate(Key key);

    /**
     * Returns the path of a key, which need not exist. The path depends on whether a directory has the same name,
     * because the tree then lists the key inside that directory. This method asks the cluster
     * for such a directory.
     */
    default TreePath findPath(Key key) throws EtcdException, InterruptedException {
        TreePath path = locate(key);
        boolean isOwn = revisions().isPresent()
                && findInTree(path).orElse(null) instanceof DirectoryNode
                // The web tool e3w marks a directory with a special key. The tree shows such a key as the directory
                // itself, so it must not get a path inside the directory.
                && !(findInTree(path.asOwnKey()).orElse(null) instanceof DirectoryNode);
        return isOwn ? path.asOwnKey() : path;
    }

    /** Returns a key for display, quoted according to this connection's separator. */
    default String display(Key key) {
        return locate(key).toString();
    }

    /**
     * Returns a view for background tasks, which retries each request for up to a minute or until the task is
     * cancelled.
     */
    KeyAccess withRetries(BooleanSupplier isCancelled);

    /** Returns the means to run many reads of one task concurrently. By default, they run one at a time. */
    default BulkReads<KeyAccess> inBulk() {
        return new BulkReads<>(this, Optional.empty());
    }

    /** Returns the prefix that marks a name as hidden, if there is one. Listings and watches omit hidden names. */
    Optional<Bytes> hiddenPrefix();
}
