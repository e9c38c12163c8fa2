package io.e3fx.app.keys.tree;

import io.e3fx.client.Key;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Decides what to show under an expanded directory: its children and a placeholder row.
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

    /** Shows a placeholder row after the children that are known. */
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

    /** Why the directory's rows are incomplete; absent if it is fully loaded. */
    Optional<TreeRow> status(Key directory) {
        return Optional.ofNullable(placeholders.get(directory))
                .or(() -> tree.get().directory(directory).isPresent()
                        ? Optional.empty()
                        : Optional.of(unknown(directory)));
    }

    /** Returns the rows directly under the directory. */
    TreeLines.Contents below(Key directory, ChangeMarks marks) {
        Children listed =
                tree.get().listed(directory).map(KeyTree.Directory::children).orElse(Children.none());
        boolean isAddedSince = loads.progress(directory).isEmpty()
                && !placeholders.containsKey(directory)
                && marks.of(directory, true).added() > 0;
        Optional<TreeRow> status = status(directory);
        if (status.isPresent() && !isAddedSince) {
            return new TreeLines.Contents(listed, status);
        }
        Children shown = marks.withAdded(directory, listed);
        return shown.isEmpty()
                ? TreeLines.Contents.of(new TreeRow.Nothing(directory, TreeRow.Reason.EMPTY))
                : TreeLines.Contents.of(shown);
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
