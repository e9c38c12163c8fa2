package io.e3fx.keyspace.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.DeleteCount;
import io.e3fx.keyspace.plan.DeleteCount.AtLeast;
import io.e3fx.keyspace.plan.DeleteCount.Exact;
import io.e3fx.keyspace.plan.DeleteCount.PartlyUnreadable;
import io.e3fx.keyspace.undo.JournalLimits;
import io.e3fx.keyspace.v2.V2Destination;
import java.util.List;
import java.util.Optional;

/** Counts the keys and subdirectories that a delete would remove from the key tree. */
public final class DeleteCounter {
    private DeleteCounter() {}

    /** Counts the keys, and stops at the first prefix that cannot be counted exactly. Blocks. */
    public static DeleteCount count(KeyAccess access, List<Write> deletes) throws EtcdException, InterruptedException {
        int keys = 0;
        int directories = 0;
        boolean isUndoable = true;
        for (Write delete : deletes) {
            DeleteCount count =
                    delete instanceof Write.DeletePrefix prefix ? count(access, prefix) : new Exact(1, 0, true);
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
     * Counts the keys that one prefix delete removes. Keys written after the delete's {@code maxRevision} are excluded,
     * unless the prefix has too many keys to read individually. Blocks.
     */
    private static DeleteCount count(KeyAccess keys, Write.DeletePrefix delete)
            throws EtcdException, InterruptedException {
        ReadBounds undoable = JournalLimits.defaults().captureBounds();
        Optional<Revisions> revisions = keys.revisions();
        TreePath directory = TreePath.deletedBy(delete);
        Subtree affected;
        try {
            affected = keys.subtree(directory, revisions.isPresent() ? undoable : V2Destination.COUNTED, _ -> {});
        } catch (TooLargeException tooLarge) {
            return revisions.isPresent()
                    ? new Exact(Math.toIntExact(revisions.get().count(delete)), 0, false)
                    : new AtLeast(tooLarge.count() - 1);
        }
        // A user with a permission on the prefix /a/ may still be unable to read the key /a. Do not report that key as
        // unreadable, because the delete of /a/ skips it.
        Optional<KeyRange> unreadable = affected.unreadable().stream()
                .filter(range -> !range.contains(delete.key()))
                .findFirst();
        if (unreadable.isPresent()) {
            return new PartlyUnreadable(delete, unreadable.get());
        }
        List<KeyEntry> entries = affected.entries();
        long unchanged = entries.stream()
                .filter(key -> key.modRevision() <= delete.maxRevision().orElse(Long.MAX_VALUE))
                .count();
        int directories = affected.prefixCount(directory);
        boolean fitsJournal = entries.size() + directories <= undoable.maxNodes()
                && entries.stream().mapToLong(KeyEntry::valueBytes).sum() <= undoable.maxValueBytes();
        return new Exact((int) unchanged, Math.max(0, directories - 1), revisions.isPresent() || fitsJournal);
    }
}
