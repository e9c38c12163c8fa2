package io.e3fx.keyspace.v2;

import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.client.v2.V2Names;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Deletes the directories that v2 has created as the parents of a key or directory, once an undo has deleted that. No
 * response names them, but they have its {@code createdIndex}. Used once, by one thread.
 */
public final class CreatedParents {
    private final KeyAccess keys;
    private final LongUnaryOperator originalIndex;
    private final Set<Long> createdIndexes = new HashSet<>();
    private final Set<TreePath> deleted = new HashSet<>();

    /** A directory comes before its parent. */
    private final NavigableSet<TreePath> unread =
            new TreeSet<>(Comparator.comparing(TreePath::key).reversed());

    /**
     * Sends nothing.
     *
     * @param undone the deleted keys and directories, as they were created
     * @param originalIndex maps the index of an undo or redo to that of the write that it has repeated
     */
    public CreatedParents(KeyAccess keys, List<Stored> undone, LongUnaryOperator originalIndex) {
        this.keys = keys;
        this.originalIndex = originalIndex;
        for (Stored node : undone) {
            createdIndexes.add(node.createRevision());
            markDeleted(V2Names.path(node.key()));
        }
    }

    /**
     * Deletes those that are empty and have no TTL. One that cannot be read or deleted stays, and is not a failure of the
     * undo, which is complete without it. Blocks.
     */
    public void delete(BooleanSupplier isStopped) throws InterruptedException {
        while (!unread.isEmpty() && !isStopped.getAsBoolean()) {
            TreePath path = unread.removeFirst();
            try {
                if (!deleted.contains(path) && isUnused(path)) {
                    delete(path);
                }
            } catch (RejectedException _) {
                // The user may be permitted to read the other directories.
            } catch (EtcdException _) {
                return;
            }
        }
    }

    /** etcd rejects the write if the directory has anything, even if that is hidden. */
    private void delete(TreePath directory) {
        if (keys.write(new DirectoryWrite.Delete(directory.key())) instanceof WriteOutcome.Applied) {
            markDeleted(directory);
        }
    }

    private void markDeleted(TreePath path) {
        deleted.add(path);
        if (!path.parent().isRoot()) {
            unread.add(path.parent());
        }
    }

    private boolean isUnused(TreePath path) throws EtcdException, InterruptedException {
        Optional<KeyNode> node;
        try {
            node = keys.list(path, new UntilOtherChild()).node();
        } catch (NotEmptyException _) {
            return false;
        }
        return node.orElse(null) instanceof DirectoryNode directory
                && !directory.expires()
                && createdIndexes.contains(originalIndex.applyAsLong(directory.createRevision()));
    }

    /** Aborts the listing of a directory that stays, which may be large. A stale member may list what was deleted. */
    private final class UntilOtherChild implements Listing {
        @Override
        public void begin() {}

        @Override
        public void child(KeyNode child) {
            if (!deleted.contains(child.path())) {
                throw new NotEmptyException();
            }
        }
    }

    private static final class NotEmptyException extends RuntimeException {}
}
