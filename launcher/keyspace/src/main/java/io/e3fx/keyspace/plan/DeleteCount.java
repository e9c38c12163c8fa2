package io.e3fx.keyspace.plan;

import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.undo.JournalLimits;
import io.e3fx.keyspace.v2.V2Destination;
import java.util.List;
import java.util.Optional;

/** The number of keys that the deletes of a plan remove, for the confirmation. Immutable. */
public sealed interface DeleteCount {

    record Exact(int keys, int subdirectories, boolean isUndoable) implements DeleteCount {}

    /** A lower bound on the number of keys and subdirectories. */
    record AtLeast(int entries) implements DeleteCount {}

    /** The user may not read part of the directory, so etcd rejects the whole range. */
    record PartlyUnreadable(TreePath directory, KeyRange first) implements DeleteCount {}

    /** Blocks. Stops at the first directory that cannot be counted exactly. */
    static DeleteCount of(KeyAccess access, List<Write> deletes) throws EtcdException, InterruptedException {
        int keys = 0;
        int directories = 0;
        boolean isUndoable = true;
        for (Write delete : deletes) {
            DeleteCount count = delete instanceof Write.DeletePrefix prefix
                    ? of(
                            access,
                            TreePath.deletedBy(prefix),
                            prefix.maxRevision().orElse(Long.MAX_VALUE))
                    : new Exact(1, 0, true);
            if (!(count instanceof Exact exact)) {
                return count instanceof AtLeast(int entries) ? new AtLeast(keys + directories + entries) : count;
            }
            keys += exact.keys();
            directories += exact.subdirectories();
            isUndoable &= exact.isUndoable();
        }
        return new Exact(keys, directories, isUndoable);
    }

    /**
     * Counts the keys in a directory. If the directory is small enough for its delete to be undone, keys written after
     * {@code maxRevision} are not counted. Blocks.
     */
    private static DeleteCount of(KeyAccess keys, TreePath directory, long maxRevision)
            throws EtcdException, InterruptedException {
        ReadBounds undoable = JournalLimits.defaults().captured();
        Optional<Revisions> revisions = keys.revisions();
        Subtree subtree;
        try {
            subtree = keys.subtree(directory, revisions.isPresent() ? undoable : V2Destination.COUNTED, _ -> {});
        } catch (TooLargeException tooLarge) {
            return revisions.isPresent()
                    ? new Exact(Math.toIntExact(revisions.get().count(directory.deleteAll())), 0, false)
                    : new AtLeast(tooLarge.count() - 1);
        }
        // Ignore the key that has the directory's name: neither a prefix permission nor the delete covers it.
        Optional<KeyRange> unreadable = subtree.unreadable().stream()
                .filter(range -> !range.contains(directory.key()))
                .findFirst();
        if (unreadable.isPresent()) {
            return new PartlyUnreadable(directory, unreadable.get());
        }
        long unchanged = subtree.keys().stream()
                .filter(key -> key.modRevision() <= maxRevision)
                .count();
        return new Exact(
                (int) unchanged,
                Math.max(0, subtree.prefixCount(directory) - 1),
                revisions.isPresent()
                        || (subtree.size(directory) <= undoable.maxNodes()
                                && subtree.valueBytes() <= undoable.maxValueBytes()));
    }
}
