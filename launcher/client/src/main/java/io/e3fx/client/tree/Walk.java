package io.e3fx.client.tree;

import java.util.List;

/**
 * A read of the rows at and below paths, streamed page by page. An e3w placeholder for a directory is reported as an
 * ordinary key. In v3, keys arrive in order, except that a key such as {@code /a} may follow longer keys that start
 * with it, because only those show whether {@code /a} is also a directory.
 *
 * @param paths read in this order; they must not overlap
 * @param wantsValues if false, rows may lack their values, TTLs and leases
 */
public record Walk(List<TreePath> paths, Mode mode, boolean wantsValues) {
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
        BELOW
    }

    public Walk {
        paths = List.copyOf(paths);
    }

    public static Walk subtree(TreePath path) {
        return new Walk(List.of(path), Mode.SUBTREE, true);
    }

    public static Walk atOneRevision(List<TreePath> paths) {
        return new Walk(paths, Mode.ONE_REVISION, true);
    }

    public static Walk below(TreePath path, boolean wantsValues) {
        return new Walk(List.of(path), Mode.BELOW, wantsValues);
    }
}
