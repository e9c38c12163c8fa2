package io.e3fx.app.keys.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyAccess.Lookup;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.TreeSink;
import io.e3fx.client.tree.Walk;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The rules for a list of a directory's keys at all levels. Its rows have the paths that they have in the tree. The only
 * directories among them are v2's with a TTL, because the keys in those expire without having a TTL of their own.
 *
 * @param hiddenPrefix present for v2, whose directories are nodes rather than prefixes
 * @param markers the v3 keys that are known to be e3w's markers. They have no row, but make the keys above them directories
 */
record AllLevels(TreePath directory, Optional<Bytes> hiddenPrefix, NavigableSet<Bytes> markers) {

    AllLevels(TreePath directory, Optional<Bytes> hiddenPrefix) {
        this(directory, hiddenPrefix, new TreeSet<>());
    }

    /** Call it for a new listing, which has a row for each marker until its value is read. */
    void forgetMarkers() {
        markers.clear();
    }

    /** Lists the rows as if they were children. v3 takes the pages of one range, and v2 a request per directory. Blocks. */
    static Lookup list(KeyAccess access, TreePath directory, Listing listing)
            throws EtcdException, InterruptedException {
        // Only a v3 directory can have a key of its own name.
        Walk.Mode mode = access.revisions().isPresent() ? Walk.Mode.SUBTREE : Walk.Mode.BELOW;
        Pages pages = new Pages(directory, listing);
        listing.begin();
        try {
            Scan.Coverage coverage = access.walk(new Walk(List.of(directory), mode, false), pages);
            // v3 lists what the user may read. v2 cannot find the readable keys below a denied directory.
            if (mode == Walk.Mode.BELOW && !coverage.unreadable().isEmpty()) {
                throw new RejectedException(
                        EtcdError.of(EtcdException.Reason.PERMISSION_DENIED, 403, "permission denied"));
            }
        } catch (EtcdException failure) {
            if (!failure.is(EtcdException.Reason.NOT_FOUND) && !failure.is(FailureCause.BELOW_KEY)) {
                throw failure;
            }
        }
        pages.flush();
        return new Lookup(Optional.of(new DirectoryNode(directory)), pages.oldestIndex);
    }

    /** Returns a row's path from the directory on, quoted if it could be mistaken for another. */
    String name(TreePath row) {
        if (directory.isRoot()) {
            return row.toString();
        }
        if (row.bytes().equals(directory.bytes())) {
            return row.label();
        }
        Bytes rest = row.bytes().slice(directory.prefix().size(), row.bytes().size());
        boolean isAmbiguous = rest.isEmpty() || rest.has(0, '(') || rest.has(rest.size() - 1, row.separator());
        return isAmbiguous ? rest.quoted() : rest.toString();
    }

    /** Whether a change of this path can change the rows. A v2 directory is deleted with its contents in one event. */
    boolean isAffectedBy(TreePath path) {
        if (path.isAtOrBelow(directory)) {
            return !isHidden(path, directory);
        }
        return hiddenPrefix.isPresent() && directory.isAtOrBelow(path);
    }

    /** Whether the watch omits all changes, because the directory is hidden or lies in a hidden one. */
    boolean isHidden() {
        return isHidden(directory, TreePath.ROOT);
    }

    private boolean isHidden(TreePath path, TreePath above) {
        for (TreePath step = path; hiddenPrefix.isPresent() && !step.equals(above); step = step.parent()) {
            if (step.name().startsWith(hiddenPrefix.get())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the rows after a change that {@linkplain #isAffectedBy affects} them. A newer row stays as it is. */
    Children apply(Children rows, KeyTree.Change change) {
        return hiddenPrefix.isPresent() ? applyV2(rows, change) : applyV3(rows, change);
    }

    private Children applyV2(Children rows, KeyTree.Change change) {
        TreePath path = change.key();
        TreeEntry entry = change.entry();
        boolean hasNewerRow = isNewer(rows.find(path), change);
        if (change.isRemoval()) {
            return withoutContents(hasNewerRow ? rows : rows.minus(path), change);
        }
        if (hasNewerRow || directory.isAtOrBelow(path)) {
            return rows;
        }
        boolean isRow = !entry.isDirectory() || entry.expiration().isPresent();
        return isRow ? rows.plus(entry) : rows.minus(path);
    }

    private static Children withoutContents(Children rows, KeyTree.Change removal) {
        Bytes prefix = removal.key().prefix();
        List<TreeEntry> contents = new ArrayList<>();
        rows.forEachWhile(
                TreePath.of(prefix, TreePath.SLASH), row -> row.key().bytes().startsWith(prefix), contents::add);
        Children rest = rows;
        for (TreeEntry row : contents) {
            if (row.modRevision() <= removal.revision()) {
                rest = rest.minus(row.key());
            }
        }
        return rest;
    }

    private Children applyV3(Children rows, KeyTree.Change change) {
        TreePath plain = change.key().asPlainPath();
        Optional<TreeEntry> present = findKey(rows, plain);
        if (isNewer(present, change)) {
            return rows;
        }
        // A marker stands for a directory, so it has no row.
        boolean hasRow = !change.isRemoval() && !change.entry().isDirectory();
        if (hasRow || change.isRemoval()) {
            markers.remove(plain.bytes());
        } else {
            markers.add(plain.bytes());
        }
        if (hasRow && present.isPresent()) {
            return rows.plus(change.entry().at(present.get().key()));
        }
        Children next = hasRow
                ? rows.plus(change.entry().at(pathOf(rows, plain)))
                : rows.minus(plain).minus(plain.asOwnKey());
        for (TreePath above : plain.ancestors()) {
            next = relocate(next, above);
        }
        return next;
    }

    /** Gives a key its other path if the directory of its name has just appeared or disappeared. */
    private Children relocate(Children rows, TreePath plain) {
        Optional<TreeEntry> row = findKey(rows, plain);
        if (row.isEmpty()) {
            return rows;
        }
        TreePath path = pathOf(rows, plain);
        return path.equals(row.get().key())
                ? rows
                : rows.minus(row.get().key()).plus(row.get().at(path));
    }

    private TreePath pathOf(Children rows, TreePath plain) {
        int next = rows.countBefore(TreePath.of(plain.prefix(), plain.separator()), false);
        boolean hasKeysBelow =
                next < rows.size() && rows.get(next).key().bytes().startsWith(plain.prefix());
        Bytes nextMarker = markers.ceiling(plain.prefix());
        boolean hasMarkerBelow = nextMarker != null && nextMarker.startsWith(plain.prefix());
        return hasKeysBelow || hasMarkerBelow || plain.equals(directory) ? plain.asOwnKey() : plain;
    }

    private static Optional<TreeEntry> findKey(Children rows, TreePath plain) {
        return rows.find(plain).or(() -> rows.find(plain.asOwnKey()));
    }

    private static boolean isNewer(Optional<TreeEntry> row, KeyTree.Change change) {
        return row.isPresent() && row.get().modRevision() > change.revision();
    }

    /** Passes on a page only when it has ended, because another member may send it again. */
    private static final class Pages implements TreeSink {
        private final TreePath directory;
        private final Listing listing;
        private final List<KeyNode> page = new ArrayList<>();

        /** v3 has no member that lags behind the watch, and reports none. */
        private long oldestIndex;

        Pages(TreePath directory, Listing listing) {
            this.directory = directory;
            this.listing = listing;
        }

        @Override
        public void entry(KeyRow row) {
            // A start directory is shown even if it has only the key of its name.
            page.add(row.path().equals(directory) ? row.withPath(directory.asOwnKey()) : row);
        }

        @Override
        public void directory(DirectoryNode directory) {
            if (directory.expires()) {
                page.add(directory);
            }
        }

        @Override
        public void listedAt(long index) {
            oldestIndex = oldestIndex == 0 ? index : Math.min(oldestIndex, index);
        }

        @Override
        public boolean wantsTtl(KeyRow row) {
            return false;
        }

        @Override
        public void pageDiscarded() {
            page.clear();
        }

        @Override
        public void pageEnded(Scan.Page ended) {
            flush();
            listing.received(0);
        }

        void flush() {
            page.forEach(listing::child);
            page.clear();
        }
    }
}
