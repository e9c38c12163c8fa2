package io.e3fx.client.tree;

import java.util.List;

/**
 * A read of the keys at and below the given paths, streamed page by page. The placeholder keys with which the e3w web
 * UI marks directories are reported as ordinary keys.
 *
 * <p>In v3, keys arrive in order, with one exception: {@code /a} may arrive after longer keys that start with
 * {@code /a}. Those keys must be read first to know whether {@code /a} is also a directory.
 *
 * @param paths read in this order; they must not overlap
 * @param wantsValues if false, rows may lack their values, TTLs and leases
 */
public record Walk(List<TreePath> paths, Mode mode, boolean wantsValues) {
    /** Determines which keys a walk reads for each path, and when the walk fails. */
    public enum Mode {
        /**
         * The key at the path and all keys below it. Fails with {@code NOT_FOUND} if there are none. If the revision
         * being read is compacted during the walk, the remaining keys come from a newer revision.
         *
         * <p>A permission for the prefix {@code /a/} does not cover the key {@code /a}. For a user who may not read that
         * key, it is not part of the directory, and is not reported as unreadable.
         */
        SUBTREE,
        /** The same as {@link #SUBTREE}, but fails with {@code COMPACTED} instead of mixing revisions. */
        ONE_REVISION,
        /** The same as {@link #ONE_REVISION}, but a missing or unreadable path is not a failure. Only for v3. */
        IF_PRESENT,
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
