package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * The one selection that the tree, the directory table and the search results set, and the paths that commands act on. Confined to the FX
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

    private final ReadOnlyObjectWrapper<Optional<TreePath>> shown = new ReadOnlyObjectWrapper<>(Optional.empty());

    /** Whether the selection consists of rows of the shown directory's table. */
    private boolean isInTable;

    /** The selected search results; empty if the selection was made in the tree. */
    private Map<TreePath, TreeEntry> found = Map.of();

    /** The selected search results that have been deleted since. The tree may not have loaded them. */
    private final Set<TreePath> deleted = new HashSet<>();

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
                .filter(path -> !deleted.contains(path))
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

    /** The mod revisions that the rows of the selected keys show. */
    public Map<TreePath, Long> modRevisions() {
        Map<TreePath, Long> revisions = new HashMap<>();
        for (TreePath path : selection.get().keys()) {
            found(path)
                    .or(() -> tree.get().entry(path))
                    .filter(entry -> !entry.isDirectory() && entry.modRevision() > 0)
                    .ifPresent(entry -> revisions.put(path.asPlainPath(), entry.modRevision()));
        }
        return revisions;
    }

    Optional<TreeEntry> found(TreePath path) {
        return Optional.ofNullable(found.get(path));
    }

    /** Selects search results without loading their directories, and shows one of them beside the tree. */
    public void selectFound(List<TreeEntry> entries, TreePath current) {
        deleted.clear();
        found = entries.stream().collect(Collectors.toMap(TreeEntry::key, entry -> entry));
        show(Optional.of(current));
        selection.set(new Selection(Optional.of(LineId.of(current)), Optional.empty(), found.keySet(), 0, false));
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
        show(key);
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
            show(Optional.of(id.key()));
        } else if (!id.isPlaceholder()) {
            followRemaining(next);
        }
        selection.set(next);
    }

    /** Selects a row of the shown directory's table, which stays shown. */
    public void selectRow(TreePath key, SelectMode how, EntryList rows) {
        Selection before = isInTable ? selection.get() : Selection.none();
        Selection next = switch (how) {
            case ONLY -> Selection.only(key);
            case TOGGLE -> before.toggled(key);
            case EXTEND -> before.extendedTo(key, rows);
        };
        found = Map.of();
        isInTable = true;
        if (next.contains(key)) {
            selected.set(Optional.of(key));
        } else {
            followRemaining(next);
        }
        selection.set(next);
    }

    /** Selects all rows of the shown directory's table. */
    public void selectAllRows(EntryList rows) {
        shown.get().flatMap(tree.get()::listed).filter(_ -> rows.size() > 0).ifPresent(directory -> {
            selectRow(rows.get(0).key(), SelectMode.ONLY, rows);
            selection.set(selection.get().allOf(directory));
        });
    }

    /** After a row was deselected, the commands for one key must not act on it. */
    private void followRemaining(Selection next) {
        if (selected.get().filter(next::contains).isPresent()) {
            return;
        }
        Optional<TreePath> remaining = next.keys().stream().min(Comparator.naturalOrder());
        if (isInTable) {
            selected.set(remaining);
        } else if (remaining.isPresent()) {
            show(remaining);
        }
    }

    public boolean isInTable() {
        return isInTable;
    }

    /** The number of selected paths that still exist. */
    public int count() {
        return found.isEmpty()
                ? (int) selection.get().keys().stream()
                        .filter(tree.get()::mayExist)
                        .count()
                : found.size() - deleted.size();
    }

    void accept(List<Event> events) {
        for (Event event : events) {
            TreePath path = event.node().path();
            if (event.isDelete() && isFoundKey(path)) {
                deleted.add(path);
            } else {
                deleted.remove(path);
            }
        }
    }

    ReadOnlyObjectProperty<Optional<TreePath>> shownProperty() {
        return shown.getReadOnlyProperty();
    }

    private void show(Optional<TreePath> key) {
        isInTable = false;
        shown.set(key);
        selected.set(key);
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
