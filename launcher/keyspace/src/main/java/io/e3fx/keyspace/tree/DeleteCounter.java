package io.e3fx.keyspace.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.BulkReads;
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
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.undo.JournalLimits;
import io.e3fx.keyspace.v2.V2Destination;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Counts the keys and subdirectories that a delete would remove from the key tree. */
public final class DeleteCounter {
    private DeleteCounter() {}

    public static DeleteCount count(KeyAccess access, List<Write> deletes) throws EtcdException, InterruptedException {
        return count(access, deletes, _ -> {});
    }

    /**
     * Counts the keys. The result ends at the first prefix that cannot be counted exactly. Blocks.
     *
     * @param progress called on any thread
     */
    public static DeleteCount count(KeyAccess access, List<Write> deletes, Consumer<ReadProgress> progress)
            throws EtcdException, InterruptedException {
        BulkReads<KeyAccess> bulk = access.inBulk();
        List<Write.DeletePrefix> prefixes = deletes.stream()
                .filter(Write.DeletePrefix.class::isInstance)
                .map(Write.DeletePrefix.class::cast)
                .toList();
        SubtreeReads reads = new SubtreeReads(
                bulk.keys(), prefixes.size(), SubtreeReads.UNBOUNDED, SubtreeReads.Detail.NAMES, progress);
        int keys = deletes.size() - prefixes.size();
        int directories = 0;
        boolean isUndoable = true;
        for (DeleteCount count : bulk.map(prefixes, prefix -> count(bulk.keys(), reads, prefix))) {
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
    private static DeleteCount count(KeyAccess keys, SubtreeReads reads, Write.DeletePrefix delete)
            throws EtcdException, InterruptedException {
        ReadBounds undoable = JournalLimits.defaults().captureBounds();
        Optional<Revisions> revisions = keys.revisions();
        TreePath directory = TreePath.deletedBy(delete);
        Subtree affected;
        try {
            affected = reads.read(directory, revisions.isPresent() ? undoable : V2Destination.COUNTED);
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
