package io.e3fx.keyspace.plan;

import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.AffectedKeys;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.keyspace.undo.JournalLimits;
import io.e3fx.keyspace.v2.V2Destination;
import java.util.List;
import java.util.Optional;

/** The number of keys that the deletes of a plan remove, for the confirmation. Immutable. */
public sealed interface DeleteCount {

    record Exact(int keys, int subdirectories, boolean isUndoable) implements DeleteCount {}

    /** A lower bound on the number of keys and subdirectories. */
    record AtLeast(int entries) implements DeleteCount {}

    /** The user may not read part of the range, so etcd rejects the whole delete. */
    record PartlyUnreadable(Write.DeletePrefix delete, KeyRange first) implements DeleteCount {}

    /** Counts the keys, and stops at the first prefix that cannot be counted exactly. Blocks. */
    static DeleteCount of(KeyAccess access, List<Write> deletes) throws EtcdException, InterruptedException {
        int keys = 0;
        int directories = 0;
        boolean isUndoable = true;
        for (Write delete : deletes) {
            DeleteCount count =
                    delete instanceof Write.DeletePrefix prefix ? of(access, prefix) : new Exact(1, 0, true);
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
     * Counts the keys of one delete. If they are few enough for undo, those written after its {@code maxRevision} are
     * not counted. Blocks.
     */
    private static DeleteCount of(KeyAccess keys, Write.DeletePrefix delete)
            throws EtcdException, InterruptedException {
        ReadBounds undoable = JournalLimits.defaults().captured();
        Optional<Revisions> revisions = keys.revisions();
        AffectedKeys affected;
        try {
            affected = keys.affectedBy(delete, revisions.isPresent() ? undoable : V2Destination.COUNTED, _ -> {});
        } catch (TooLargeException tooLarge) {
            return revisions.isPresent()
                    ? new Exact(Math.toIntExact(revisions.get().count(delete)), 0, false)
                    : new AtLeast(tooLarge.count() - 1);
        }
        // Ignore the key /a of the prefix /a/: a prefix permission does not cover it, so the delete leaves it out.
        Optional<KeyRange> unreadable = affected.unreadable().stream()
                .filter(range -> !range.contains(delete.key()))
                .findFirst();
        if (unreadable.isPresent()) {
            return new PartlyUnreadable(delete, unreadable.get());
        }
        long unchanged = affected.entries().stream()
                .filter(key -> key.modRevision() <= delete.maxRevision().orElse(Long.MAX_VALUE))
                .count();
        return new Exact(
                (int) unchanged,
                Math.max(0, affected.prefixCount() - 1),
                revisions.isPresent() || affected.fit(undoable));
    }
}
