package io.e3fx.app.keys.operations;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.KeyAccess;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Subtree;
import io.e3fx.keyspace.undo.JournalLimits;
import io.e3fx.keyspace.v2.V2Destination;
import java.util.Optional;

/** The number of keys that a directory delete removes, for the confirmation. Immutable. */
sealed interface DirectoryCount {

    record Exact(int keys, int subdirectories, boolean isUndoable) implements DirectoryCount {}

    /** A lower bound on the number of keys and subdirectories. */
    record AtLeast(int entries) implements DirectoryCount {}

    /** etcd rejects a range as a whole if the user may not read a part of it. */
    record PartlyUnreadable(KeyRange first) implements DirectoryCount {}

    /** Counts a directory. If it is small enough to undo, keys written after the revision are excluded. Blocks. */
    static DirectoryCount of(KeyAccess keys, Key directory, long maxRevision)
            throws EtcdException, InterruptedException {
        Subtree.Bounds undoable = JournalLimits.defaults().captured();
        Optional<Revisions> revisions = keys.revisions();
        Subtree subtree;
        try {
            subtree = Subtree.read(keys, directory, revisions.isPresent() ? undoable : V2Destination.COUNTED, _ -> {})
                    .withDirectories(directory);
        } catch (TooLargeException tooLarge) {
            return revisions.isPresent()
                    ? new Exact(Math.toIntExact(revisions.get().count(directory)), 0, false)
                    : new AtLeast(tooLarge.count() - 1);
        }
        // A permission on a prefix omits the key with the directory's name, and so does the delete.
        Optional<KeyRange> unreadable = subtree.unreadable().stream()
                .filter(range -> !range.contains(directory))
                .findFirst();
        if (unreadable.isPresent()) {
            return new PartlyUnreadable(unreadable.get());
        }
        return new Exact(
                (int) subtree.nodes().stream()
                        .filter(key -> !key.isDirectory() && key.modRevision() <= maxRevision)
                        .count(),
                subtree.directoryCount() - 1,
                revisions.isPresent()
                        || (subtree.nodes().size() <= undoable.maxNodes()
                                && subtree.valueBytes() <= undoable.maxValueBytes()));
    }
}
