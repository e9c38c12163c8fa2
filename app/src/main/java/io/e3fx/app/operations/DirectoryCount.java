package io.e3fx.app.operations;

import io.e3fx.app.changes.JournalLimits;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.Result;
import io.e3fx.app.session.Revisions;
import io.e3fx.app.session.Subtree;
import io.e3fx.app.session.SubtreeReader;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.KeyRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The number of keys that a directory delete removes, for the confirmation and the report. Immutable. */
sealed interface DirectoryCount {

    /** Without revisions a directory must be listed to be counted; this is 100,000 entries and the directory itself. */
    SubtreeReader.Bounds LISTED = new SubtreeReader.Bounds(100_001, 256L << 20);

    record Exact(int keys, int subdirectories, boolean isUndoable) implements DirectoryCount {}

    /** A lower bound on the number of keys and subdirectories. */
    record AtLeast(int entries) implements DirectoryCount {}

    /** etcd rejects a range as a whole if the user may not read a part of it. */
    record PartlyUnreadable(KeyRange first) implements DirectoryCount {}

    record Missing() implements DirectoryCount {}

    record Failed(Problem problem) implements DirectoryCount {}

    /** Counts a directory. If it is small enough to undo, keys written after the revision are excluded. Blocks. */
    static DirectoryCount of(KeyAccess keys, Key directory, long maxRevision, BooleanSupplier isCancelled) {
        SubtreeReader.Bounds undoable = JournalLimits.defaults().captured();
        Optional<Revisions> revisions = keys.revisions();
        SubtreeReader reader = new SubtreeReader(keys, revisions.isPresent() ? undoable : LISTED);
        return switch (reader.read(directory, isCancelled, _ -> {})) {
            case SubtreeReader.Result.Read(Subtree subtree)
            when unreadableBelow(directory, subtree).isPresent() ->
                new PartlyUnreadable(unreadableBelow(directory, subtree).orElseThrow());
            case SubtreeReader.Result.Read(Subtree subtree) ->
                new Exact(
                        (int) subtree.nodes().stream()
                                .filter(key -> !key.isDirectory() && key.modRevision() <= maxRevision)
                                .count(),
                        subtree.directoryCount() - 1,
                        revisions.isPresent()
                                || (subtree.nodes().size() <= undoable.maxNodes()
                                        && subtree.valueBytes() <= undoable.maxValueBytes()));
            case SubtreeReader.Result.TooLarge(int seen) ->
                revisions.map(v3 -> withoutReading(v3, directory)).orElse(new AtLeast(seen - 1));
            case SubtreeReader.Result.Missing _, SubtreeReader.Result.Cancelled _ -> new Missing();
            case SubtreeReader.Result.Failed(Problem problem) -> new Failed(problem);
        };
    }

    /**
     * Counts the keys in each directory among the nodes, omitting directories that cannot be counted exactly. Blocks.
     */
    static Map<Key, Integer> keyCounts(KeyAccess keys, List<KeyNode> nodes, BooleanSupplier isCancelled) {
        Map<Key, Integer> counts = new HashMap<>();
        for (KeyNode node : nodes) {
            if (node.isDirectory() && !isCancelled.getAsBoolean()) {
                DirectoryCount count = keys.revisions()
                        .map(v3 -> withoutReading(v3, node.key()))
                        .orElseGet(() -> of(keys, node.key(), Long.MAX_VALUE, isCancelled));
                if (count instanceof Exact exact) {
                    counts.put(node.key(), exact.keys());
                }
            }
        }
        return counts;
    }

    /** A permission on a prefix omits the key with the directory's name, and so does the delete. */
    private static Optional<KeyRange> unreadableBelow(Key directory, Subtree subtree) {
        return subtree.unreadable().stream()
                .filter(range -> !range.contains(directory))
                .findFirst();
    }

    private static DirectoryCount withoutReading(Revisions revisions, Key directory) {
        try {
            return switch (revisions.count(directory)) {
                case Result.Done<Long>(Long keys) -> new Exact(Math.toIntExact(keys), 0, false);
                case Result.Failed<Long>(Problem problem) -> new Failed(problem);
            };
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Failed(new Problem.Unreachable("interrupted"));
        }
    }
}
