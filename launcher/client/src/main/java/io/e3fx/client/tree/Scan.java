package io.e3fx.client.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * A read of many keys, streamed page by page. A {@linkplain KeyEntry#MARKER directory marker} is an ordinary key.
 *
 * @param paths read in this order; they must not overlap
 * @param wantsValues if false, entries may lack their values, TTLs and leases
 * @param after the key after which a prefix scan starts; empty to start at the beginning
 */
public record Scan(List<TreePath> paths, Mode mode, boolean wantsValues, Bytes after) {
    /** Which keys a path stands for, and how they are read. */
    public enum Mode {
        /**
         * The key at the path and all keys below it. Fails with {@code NOT_FOUND} if there are none. If the revision is
         * compacted meanwhile, the remaining keys come from a newer one.
         */
        SUBTREE,
        /** The same as {@link #SUBTREE}, but fails with {@code COMPACTED} instead of mixing revisions. */
        ONE_REVISION,
        /** Only the keys below the path. A missing or unreadable path is not a failure. */
        BELOW,
        /**
         * The keys that begin with the bytes of the path, in strict key order. Spends more requests to keep each one cheap
         * for the member. Requires a store with revisions.
         */
        PREFIX_IN_SMALL_PAGES,
        /** The same as {@link #PREFIX_IN_SMALL_PAGES}, but with larger pages, for reading keys without values. */
        NAMES
    }

    /** Receives the entries on the reading thread. An exception ends the scan and propagates. */
    public interface Sink {
        /**
         * Receives a key. In v3, keys arrive in order, except that a key such as {@code /a} may follow longer keys that
         * start with it. The scan must see those keys to know whether {@code /a} is also a directory.
         */
        void entry(KeyRow entry) throws EtcdException;

        /** Whether to read the TTL of this entry, which may cost one request per lease. */
        default boolean wantsTtl(KeyRow entry) {
            return true;
        }

        /** Called after each page. The next one is not requested until this returns. */
        default void pageEnded(Page page) throws InterruptedException {}

        /**
         * Called when the entries of the current page must be discarded, for example because another member will resend
         * the page.
         */
        default void pageDiscarded() {}
    }

    /**
     * The progress of a scan. A store without revisions reports zeros.
     *
     * @param knownKeys the total number of keys in the ranges that have been started
     * @param bytes the size of the response
     * @param latency how long the member took for this page
     * @param isLast whether this page completes a path
     */
    public record Page(long knownKeys, int bytes, Duration latency, boolean isLast) {}

    /**
     * What a complete scan has seen.
     *
     * @param revision the revision of the last page; absent for a store without revisions
     * @param unreadable the ranges that the user may not read, which may contain more keys
     * @param omitsHiddenKeys whether the store may have left keys out of its listings
     */
    public record Coverage(OptionalLong revision, List<KeyRange> unreadable, boolean omitsHiddenKeys) {
        public Coverage {
            unreadable = List.copyOf(unreadable);
        }
    }

    public Scan {
        paths = List.copyOf(paths);
    }

    public static Scan subtree(TreePath path) {
        return new Scan(List.of(path), Mode.SUBTREE, true, Bytes.EMPTY);
    }

    public static Scan atOneRevision(List<TreePath> paths) {
        return new Scan(paths, Mode.ONE_REVISION, true, Bytes.EMPTY);
    }

    public static Scan below(TreePath path, boolean wantsValues) {
        return new Scan(List.of(path), Mode.BELOW, wantsValues, Bytes.EMPTY);
    }

    public static Scan names(Bytes prefix, Bytes after) {
        return new Scan(List.of(TreePath.of(prefix, TreePath.SLASH)), Mode.NAMES, false, after);
    }

    public static Scan inSmallPages(Bytes prefix) {
        return new Scan(List.of(TreePath.of(prefix, TreePath.SLASH)), Mode.PREFIX_IN_SMALL_PAGES, true, Bytes.EMPTY);
    }
}
