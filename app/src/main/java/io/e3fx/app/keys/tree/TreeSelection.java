package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * The selected rows of the tree or of the search results, and the paths that commands act on. Confined to the FX
 * thread.
 */
public final class TreeSelection {
    /** How selecting a line affects the existing selection. */
    public enum SelectMode {
        /** Selects only this line. */
        ONLY,
        /** Adds the line to the selection, or removes it. */
        TOGGLE,
        /** Selects the range from the anchor to this line. */
        EXTEND
    }

    private final TreePath top;
    private final boolean isFlat;
    private final Supplier<KeyTree> tree;
    private final Supplier<TreeLines> lines;

    private final ReadOnlyObjectWrapper<Selection> selection = new ReadOnlyObjectWrapper<>(Selection.none());
    private final ReadOnlyObjectWrapper<Optional<TreePath>> selected = new ReadOnlyObjectWrapper<>(Optional.empty());

    /** The selected search results; empty if the selection was made in the tree. */
    private Map<TreePath, TreeEntry> found = Map.of();

    TreeSelection(TreePath top, boolean isFlat, Supplier<KeyTree> tree, Supplier<TreeLines> lines) {
        this.top = top;
        this.isFlat = isFlat;
        this.tree = tree;
        this.lines = lines;
    }

    /**
     * Returns the selected paths that still exist, sorted.
     *
     * <p>A command on a path normally also affects the keys below it. That would be wrong for a search result, because
     * the search may not have shown those keys. So the path of a v3 key in the results is
     * {@linkplain TreePath#asOwnKey restricted to that one key}.
     */
    List<TreePath> targets() {
        if (found.isEmpty()) {
            return tree.get().present(selection.get().keys());
        }
        return found.keySet().stream()
                .map(path -> isFlat && isFoundKey(path) ? path.asOwnKey() : path)
                .sorted()
                .toList();
    }

    /**
     * Whether the path is a selected search result that is known to be a key rather than a directory. Always false for
     * a bookmark, because bookmarks are listed without reading them from the cluster.
     */
    public boolean isFoundKey(TreePath path) {
        return found(path)
                .filter(entry -> !entry.isDirectory() && entry.modRevision() > 0)
                .isPresent();
    }

    Optional<TreeEntry> found(TreePath path) {
        return Optional.ofNullable(found.get(path));
    }

    /** Selects search results without loading their directories, and shows one of them beside the tree. */
    public void selectFound(List<TreeEntry> entries, TreePath shown) {
        found = entries.stream().collect(Collectors.toMap(TreeEntry::key, entry -> entry));
        selected.set(Optional.of(shown));
        selection.set(new Selection(Optional.of(LineId.of(shown)), Optional.empty(), found.keySet(), 0, false));
    }

    ReadOnlyObjectProperty<Optional<TreePath>> selectedProperty() {
        return selected.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<Selection> selectionProperty() {
        return selection.getReadOnlyProperty();
    }

    /** Selects only this path. */
    void select(Optional<TreePath> key) {
        found = Map.of();
        selected.set(key);
        selection.set(key.map(Selection::only).orElse(Selection.none()));
    }

    /** Selects a visible line. For a placeholder row, only moves the cursor. */
    public void selectLine(LineId id, SelectMode how) {
        found = Map.of();
        Selection before = selection.get();
        Selection next = switch (how) {
            case EXTEND -> before.extendedTo(id, lines.get());
            case ONLY -> id.isPlaceholder() ? before.withCursor(id) : Selection.only(id.key());
            case TOGGLE -> id.isPlaceholder() ? before.withCursor(id) : before.toggled(id.key());
        };
        if (!id.isPlaceholder() && next.contains(id.key())) {
            selected.set(Optional.of(id.key()));
        }
        selection.set(next);
    }

    /** Selects all entries of the directory that contains the cursor. */
    public void selectSiblings() {
        selection
                .get()
                .cursor()
                .filter(cursor -> !cursor.isPlaceholder() && !cursor.key().equals(top))
                .map(cursor -> cursor.key().parent())
                .flatMap(tree.get()::listed)
                .ifPresent(children -> selection.set(selection.get().allOf(children)));
    }

    /** Moves the selection to a newly collapsed directory if the cursor was inside that directory. */
    void closed(TreePath directory) {
        boolean isCursorBelow = selection
                .get()
                .cursor()
                .filter(cursor ->
                        !cursor.equals(LineId.of(directory)) && cursor.key().isAtOrBelow(directory))
                .isPresent();
        if (isCursorBelow) {
            select(Optional.of(directory));
        }
    }
}
