package io.e3fx.app.keys.tree;

import io.e3fx.client.Key;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Decides what to show under an expanded directory: its children or a placeholder row.
 * Confined to the FX thread.
 */
final class DirectoryContents {

    private final Key top;
    private final Supplier<KeyTree> tree;

    private final DirectoryLoads loads;

    /** Placeholder rows for directories that were not loaded. */
    private final Map<Key, TreeRow> placeholders = new HashMap<>();

    DirectoryContents(Key top, Supplier<KeyTree> tree, DirectoryLoads loads) {
        this.top = top;
        this.tree = tree;

        this.loads = loads;
    }

    /** Shows a placeholder row instead of the directory's children. */
    void placeholder(Key directory, TreeRow placeholder) {
        placeholders.put(directory, placeholder);
    }

    void clearPlaceholder(Key directory) {
        placeholders.remove(directory);
    }

    void clearPlaceholders() {
        placeholders.clear();
    }

    Set<Key> withPlaceholders() {
        return Set.copyOf(placeholders.keySet());
    }

    /** The children of a directory that are shown; absent while they are not known. */
    Optional<Children> shown(Key directory) {
        return tree.get().directory(directory).map(KeyTree.Directory::children);
    }

    /** Returns the rows directly under the directory. */
    TreeLines.Contents below(Key directory, ChangeMarks marks) {
        boolean isAddedSince =
                loads.progress(directory).isEmpty() && marks.of(directory, true).added() > 0;
        Optional<Children> shown = shown(directory)
                .or(() -> Optional.of(Children.none()).filter(_ -> isAddedSince))
                .map(listed -> marks.withAdded(directory, listed));
        if (placeholders.containsKey(directory)) {
            return new TreeLines.Contents(Children.none(), Optional.ofNullable(placeholders.get(directory)));
        }
        if (shown.isEmpty()) {
            return TreeLines.Contents.of(unknown(directory));
        }
        if (!shown.get().isEmpty()) {
            return TreeLines.Contents.of(shown.get());
        }

        return TreeLines.Contents.of(new TreeRow.Nothing(directory, TreeRow.Reason.EMPTY));
    }

    /** Returns the placeholder for an unloaded directory. The top directory is shown even if it does not exist. */
    private TreeRow unknown(Key directory) {
        Optional<DirectoryLoads.Progress> progress = loads.progress(directory);
        if (progress.isEmpty() && directory.equals(top)) {
            return new TreeRow.Nothing(directory, TreeRow.Reason.EMPTY);
        }
        return new TreeRow.Loading(
                directory,
                progress.map(DirectoryLoads.Progress::children).orElse(0),
                progress.map(DirectoryLoads.Progress::bytes).orElse(0L));
    }
}
