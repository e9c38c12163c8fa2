package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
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

    /** What the user has chosen. It is not the selection while search results cover its rows in the tree. */
    private Selection chosen = Selection.none();

    private boolean isTreeCovered;

    /** Caches {@link #count}, which looks up every row, until the selection or the tree changes. */
    private OptionalInt rowCount = OptionalInt.empty();

    /** The chosen paths that have been keys. One that becomes a directory leaves the selection. */
    private final Set<TreePath> chosenAsKeys = new HashSet<>();

    /** Whether the shown path will be selected if its row turns out to be a key. */
    private boolean awaitsShownKey;

    /** The rows that were selected when the user left a directory's table. */
    private final SequencedMap<TreePath, Selection> earlierRows = new LinkedHashMap<>();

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
        choose(new Selection(Optional.of(LineId.of(current)), Optional.empty(), found.keySet(), 0, false));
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
        choose(key.map(Selection::only).orElse(Selection.none()));
    }

    /** Shows a path without ever selecting a directory. A key is selected, and a table gets its selected keys back. */
    void display(TreePath path) {
        found = Map.of();
        show(Optional.of(path));
        Selection rows = earlierRows.get(path);
        if (rows != null) {
            isInTable = true;
            Selection remaining = rows.retaining(this::isKey);
            followRemaining(remaining);
            choose(remaining);
        } else if (isKey(path)) {
            choose(Selection.only(path));
        } else {
            clear();
            awaitsShownKey = tree.get().entry(path).isEmpty();
        }
    }

    /** Selects nothing. The shown path stays, and has the cursor. */
    public void clear() {
        found = Map.of();
        isInTable = false;
        selected.set(shown.get());
        choose(shown.get().map(Selection::only).orElse(Selection.none()).retaining(_ -> false));
    }

    /** Clears the selection if it consists of search results. */
    public void clearFound() {
        if (!found.isEmpty()) {
            clear();
        }
    }

    /** Sets whether search results are displayed in place of the tree. */
    void setTreeCovered(boolean isCovered) {
        isTreeCovered = isCovered;
        publish(chosen);
    }

    /** Whether this path, and no other, is selected in the tree. */
    public boolean isOnlyInTree(TreePath path) {
        return !isInTable && found.isEmpty() && selection.get().keys().equals(Set.of(path));
    }

    /** The search result that is shown, if it is selected. */
    Optional<TreePath> shownResult() {
        return shown.get().filter(found::containsKey);
    }

    /** Deselects the rows that have disappeared, and the keys that have become directories. */
    void treeChanged(KeyTree before, KeyTree now) {
        rowCount = OptionalInt.empty();
        if (awaitsShownKey) {
            shown.get().filter(this::isKey).map(Selection::only).ifPresent(this::choose);
        } else if (found.isEmpty()) {
            retain(path -> stays(path, before, now));
        }
    }

    private boolean stays(TreePath path, KeyTree before, KeyTree now) {
        Optional<TreeEntry> row = now.entry(path);
        if (row.isPresent() && !row.get().isDirectory()) {
            return true;
        }
        Optional<TreeEntry> earlier = before.entry(path);
        if (earlier.isPresent() && !earlier.get().isDirectory()) {
            chosenAsKeys.add(path);
        }
        if (row.isPresent()) {
            return !chosenAsKeys.contains(path);
        }
        // The shown path may be ahead of the watch, and a time travel empties the tree before it loads the rows again.
        boolean isAwaited =
                shown.get().equals(Optional.of(path)) || now.loadedDirectories().isEmpty();
        boolean isGone = earlier.isPresent() || now.directory(path.parent()).isPresent();
        return path.equals(top) || isAwaited || !isGone;
    }

    private boolean isKey(TreePath path) {
        return tree.get().entry(path).filter(entry -> !entry.isDirectory()).isPresent();
    }

    private void retain(Predicate<TreePath> stays) {
        if (!chosen.keys().stream().allMatch(stays)) {
            Selection next = chosen.retaining(stays);
            if (isInTable) {
                followRemaining(next);
            }
            publish(next);
        }
    }

    private void choose(Selection next) {
        awaitsShownKey = false;
        chosenAsKeys.clear();
        publish(next);
    }

    private void publish(Selection next) {
        chosen = next;
        rowCount = OptionalInt.empty();
        boolean isCovered = isTreeCovered && !isInTable && found.isEmpty();
        selection.set(isCovered ? next.retaining(_ -> false) : next);
    }

    private void rememberRows(TreePath directory) {
        earlierRows.remove(directory);
        if (isInTable) {
            earlierRows.putLast(directory, chosen);
        }
        if (earlierRows.size() > Browsing.MAX_DIRECTORIES) {
            earlierRows.pollFirstEntry();
        }
    }

    /** Selects a visible line. For a placeholder row, only moves the cursor. */
    public void selectLine(LineId id, SelectMode how) {
        found = Map.of();
        // The table is about to be replaced, so only those of its rows stay that the tree shows too.
        Selection before = isInTable && how == SelectMode.TOGGLE
                ? chosen.retaining(path -> lines.get().indexOf(LineId.of(path)) >= 0)
                : chosen;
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
        choose(next);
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
        choose(next);
    }

    /** Selects all rows of the shown directory's table. */
    public void selectAllRows(EntryList rows) {
        shown.get().flatMap(tree.get()::listed).filter(_ -> rows.size() > 0).ifPresent(directory -> {
            selectRow(rows.get(0).key(), SelectMode.ONLY, rows);
            choose(selection.get().allOf(directory));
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
        if (!found.isEmpty()) {
            return found.size() - deleted.size();
        }
        if (rowCount.isEmpty()) {
            rowCount = OptionalInt.of((int)
                    selection.get().keys().stream().filter(tree.get()::mayExist).count());
        }
        return rowCount.getAsInt();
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
        shown.get().ifPresent(this::rememberRows);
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
                .ifPresent(children -> choose(selection.get().allOf(children)));
    }

    /** Deselects the lines that a collapsed directory hides. If the cursor was on one, shows that directory. */
    void closed(TreePath directory) {
        if (isInTable || !found.isEmpty()) {
            return;
        }
        retain(path -> path.equals(directory) || !path.isAtOrBelow(directory));
        boolean isCursorBelow = selection
                .get()
                .cursor()
                .filter(cursor ->
                        !cursor.equals(LineId.of(directory)) && cursor.key().isAtOrBelow(directory))
                .isPresent();
        if (isCursorBelow) {
            show(Optional.of(directory));
            followRemaining(chosen);
            choose(chosen.withCursor(LineId.of(directory)));
        }
    }
}
