package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    /** Where the user is: the shown path, and the row with the cursor if that is in a table. */
    public record Place(Optional<TreePath> shown, Optional<TreePath> row) {}

    private record EarlierRows(Selection rows, Map<TreePath, Long> seen) {}

    private final Supplier<TreePath> top;
    private final boolean isFlat;
    private final Supplier<KeyTree> tree;
    private final Descendants descendants;
    private final Supplier<TreeLines> lines;
    private final BooleanSupplier isTreeCovered;

    private final ReadOnlyObjectWrapper<Selection> selection = new ReadOnlyObjectWrapper<>(Selection.none());
    private final ReadOnlyObjectWrapper<Optional<TreePath>> selected = new ReadOnlyObjectWrapper<>(Optional.empty());

    private final ReadOnlyObjectWrapper<Optional<TreePath>> shown = new ReadOnlyObjectWrapper<>(Optional.empty());

    /** What the user has chosen. It is not the selection while search results cover its rows in the tree. */
    private Chosen chosen = new Chosen.Tree(Selection.none());

    /** The mod revision that the user has seen of each chosen key. Directories have none. */
    private final Map<TreePath, Long> seen = new HashMap<>();

    /** Caches {@link #count}, which looks up every row, until the selection or the tree changes. */
    private OptionalInt rowCount = OptionalInt.empty();

    /** The rows that were selected when the user left a directory's table. */
    private final SequencedMap<TreePath, EarlierRows> earlierRows = new LinkedHashMap<>();

    TreeSelection(
            Supplier<TreePath> top,
            boolean isFlat,
            Supplier<KeyTree> tree,
            Descendants descendants,
            Supplier<TreeLines> lines,
            BooleanSupplier isTreeCovered) {
        this.top = top;
        this.isFlat = isFlat;
        this.tree = tree;
        this.descendants = descendants;
        this.lines = lines;
        this.isTreeCovered = isTreeCovered;
    }

    /**
     * Returns the selected paths that still exist, sorted.
     *
     * <p>A command on a path normally also affects the keys below it. That would be wrong for a search result or a row of
     * all levels, because those keys have rows of their own, or were not shown. So the path of such a v3 key is
     * {@linkplain TreePath#asOwnKey restricted to that one key}.
     */
    List<TreePath> targets() {
        if (!(chosen instanceof Chosen.Results) && !isInAllLevels()) {
            return tree.get().present(selection.get().keys());
        }
        return chosen.rows().keys().stream()
                .filter(path -> found(path).isPresent())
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

    /** The mod revisions that the keys had when they were selected, or that the user has since seen or written. */
    public Map<TreePath, Long> modRevisions(BiPredicate<TreePath, Long> isOwnWrite) {
        Map<TreePath, Long> revisions = new HashMap<>();
        seen.forEach((path, revision) -> {
            long current = revision(path).orElse(revision);
            boolean isOwn = current > revision && isOwnWrite.test(path, current);
            revisions.put(path.asPlainPath(), isOwn ? current : revision);
        });
        return revisions;
    }

    /** Records that the editor shows this version of a key. */
    public void noteSeen(KeyNode key) {
        seen.replace(key.path(), key.modRevision());
        for (TreePath directory : key.path().ancestors()) {
            EarlierRows earlier = earlierRows.get(directory);
            if (earlier != null) {
                earlier.seen().replace(key.path(), key.modRevision());
            }
        }
    }

    private Optional<Long> revision(TreePath path) {
        return found(path)
                .or(() -> tree.get().entry(path))
                .filter(entry -> !entry.isDirectory() && entry.modRevision() > 0)
                .map(TreeEntry::modRevision);
    }

    /** Looks up a row in the list of the selection, if the tree need not have loaded that list's rows. */
    Optional<TreeEntry> found(TreePath path) {
        if (isInAllLevels()) {
            return descendants.rows().find(path);
        }
        return chosen instanceof Chosen.Results results
                ? Optional.ofNullable(results.entries().get(path))
                : Optional.empty();
    }

    /** Selects search results without loading their directories, and shows one of them beside the tree. */
    public void selectFound(List<TreeEntry> entries, TreePath current) {
        rememberRows();
        if (entries.size() == 1 || !(chosen instanceof Chosen.Results)) {
            seen.clear();
        }
        show(Optional.of(current), results(entries, current));
    }

    /** Takes over the results that are still selected after the list has changed. The shown key stays. */
    public void updateFound(List<TreeEntry> entries) {
        if (!(chosen instanceof Chosen.Results)) {
            return;
        }
        if (entries.isEmpty()) {
            clear();
            return;
        }
        // A key gets another path when a directory of its name appears.
        TreePath before = shown.get().orElseThrow();
        List<TreePath> paths = entries.stream().map(TreeEntry::key).toList();
        TreePath current = !paths.contains(before) && paths.contains(before.asOwnKey()) ? before.asOwnKey() : before;
        for (TreePath path : paths) {
            Optional.ofNullable(seen.get(path.asPlainPath())).ifPresent(revision -> seen.putIfAbsent(path, revision));
        }
        show(Optional.of(current), results(entries, current));
    }

    private static Chosen results(List<TreeEntry> entries, TreePath current) {
        Map<TreePath, TreeEntry> found = entries.stream().collect(Collectors.toMap(TreeEntry::key, entry -> entry));
        return new Chosen.Results(
                new Selection(Optional.of(LineId.of(current)), Optional.empty(), found.keySet(), 0, false), found);
    }

    ReadOnlyObjectProperty<Optional<TreePath>> selectedProperty() {
        return selected.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<Selection> selectionProperty() {
        return selection.getReadOnlyProperty();
    }

    /** Selects only this path. */
    void select(Optional<TreePath> key) {
        rememberRows();
        seen.clear();
        show(key, new Chosen.Tree(key.map(Selection::only).orElse(Selection.none())));
    }

    /** Shows a path without ever selecting a directory. A key is selected, and a table gets its selected keys back. */
    void display(TreePath path) {
        rememberRows();
        seen.clear();
        EarlierRows earlier = earlierRows.get(path);
        if (earlier == null || isKey(path)) {
            show(Optional.of(path), new Chosen.Tree(Selection.only(path).retaining(this::isKey)));
        } else {
            seen.putAll(earlier.seen());
            show(Optional.of(path), new Chosen.Table(earlier.rows().retaining(row -> isKeyInTable(row, path))));
        }
    }

    /** Selects nothing. The shown path stays, and has the cursor. */
    public void clear() {
        choose(new Chosen.Tree(
                shown.get().map(Selection::only).orElse(Selection.none()).retaining(_ -> false)));
    }

    public Place place() {
        return new Place(
                shown.get(), chosen.rows().cursor().filter(_ -> isInTable()).map(LineId::key));
    }

    /** The search result that is shown, if it is selected. */
    Optional<TreePath> shownResult() {
        return shown.get().flatMap(this::found).map(TreeEntry::key);
    }

    /** Deselects the rows that have disappeared, and the keys that have become directories. */
    void treeChanged(KeyTree before, KeyTree now) {
        rowCount = OptionalInt.empty();
        if (chosen instanceof Chosen.Tree(Selection rows) && rows.keys().isEmpty()) {
            // A key can be shown before its row is loaded.
            shown.get()
                    .filter(path -> before.entry(path).isEmpty() && isKey(path))
                    .ifPresent(path -> choose(new Chosen.Tree(Selection.only(path))));
        } else if (!(chosen instanceof Chosen.Results) && !isInAllLevels()) {
            retain(path -> stays(path, before, now));
            recordRevisions();
        }
    }

    /** Deselects the rows of all levels that have disappeared. A {@linkplain #selectNewRow new row} is awaited. */
    void descendantsChanged(Children before) {
        if (!isInAllLevels()) {
            return;
        }
        rowCount = OptionalInt.empty();
        retain(path -> found(path).isPresent() || (before.indexOf(path) < 0 && !seen.containsKey(path)));
        recordRevisions();
    }

    private boolean isInAllLevels() {
        return isInTable() && shown.get().isPresent() && shown.get().equals(descendants.directory());
    }

    private boolean isKeyInTable(TreePath row, TreePath directory) {
        if (descendants.directory().equals(Optional.of(directory))) {
            return descendants
                    .rows()
                    .find(row)
                    .filter(entry -> !entry.isDirectory())
                    .isPresent();
        }
        return row.parent().equals(directory) && isKey(row);
    }

    private boolean stays(TreePath path, KeyTree before, KeyTree now) {
        Optional<TreeEntry> row = now.entry(path);
        if (row.isPresent()) {
            return !row.get().isDirectory() || !seen.containsKey(path);
        }
        // A path may be ahead of the watch, and a time travel empties the tree before it loads the rows again.
        boolean isNewRow = selected.get().equals(Optional.of(path))
                && !seen.containsKey(path)
                && before.entry(path).isEmpty();
        boolean isAwaited = isNewRow
                || shown.get().equals(Optional.of(path))
                || now.loadedDirectories().isEmpty();
        boolean isGone =
                before.entry(path).isPresent() || now.directory(path.parent()).isPresent();
        return path.equals(top.get()) || isAwaited || !isGone;
    }

    private boolean isKey(TreePath path) {
        return tree.get().entry(path).filter(entry -> !entry.isDirectory()).isPresent();
    }

    private void retain(Predicate<TreePath> stays) {
        if (!chosen.rows().keys().stream().allMatch(stays)) {
            choose(chosen.with(chosen.rows().retaining(stays)));
        }
    }

    private void choose(Chosen next) {
        show(shown.get(), next);
    }

    private void show(Optional<TreePath> path, Chosen next) {
        chosen = next;
        seen.keySet().retainAll(next.rows().keys());
        recordRevisions();
        shown.set(path);
        selected.set(isInTable() ? lead(next.rows()) : path);
        publish();
    }

    /** The row for the commands that take one key. It is never a deselected row. */
    private Optional<TreePath> lead(Selection rows) {
        return rows.cursor()
                .filter(line -> !line.isPlaceholder())
                .map(LineId::key)
                .filter(rows::contains)
                .or(() -> selected.get().filter(rows::contains))
                .or(() -> rows.keys().stream().min(Comparator.naturalOrder()));
    }

    private void recordRevisions() {
        for (TreePath path : chosen.rows().keys()) {
            if (!seen.containsKey(path)) {
                revision(path).ifPresent(revision -> seen.put(path, revision));
            }
        }
    }

    /** Updates the selection property, which omits the rows of a covered tree. */
    void publish() {
        rowCount = OptionalInt.empty();
        boolean isCovered = chosen instanceof Chosen.Tree && isTreeCovered.getAsBoolean();
        selection.set(isCovered ? chosen.rows().retaining(_ -> false) : chosen.rows());
    }

    private void rememberRows() {
        shown.get().ifPresent(earlierRows::remove);
        if (chosen instanceof Chosen.Table(Selection rows)) {
            shown.get()
                    .ifPresent(directory -> earlierRows.putLast(directory, new EarlierRows(rows, new HashMap<>(seen))));
        }
        if (earlierRows.size() > Browsing.MAX_DIRECTORIES) {
            earlierRows.pollFirstEntry();
        }
    }

    /** Selects a visible line. For a placeholder row, only moves the cursor. */
    public void selectLine(LineId id, SelectMode how) {
        // The table or the open key is about to be replaced, so only those rows stay that the tree shows too.
        Selection before = how == SelectMode.TOGGLE
                ? chosen.rows()
                        .retaining(path ->
                                isInTable() ? lines.get().indexOf(LineId.of(path)) >= 0 : path.isAtOrBelow(top.get()))
                : chosen.rows();
        Selection next = switch (how) {
            case EXTEND -> before.extendedTo(id, lines.get());
            case ONLY -> id.isPlaceholder() ? before.withCursor(id) : Selection.only(id.key());
            case TOGGLE -> id.isPlaceholder() ? before.withCursor(id) : before.toggled(id.key());
        };
        if (id.isPlaceholder()) {
            choose(chosen.with(next));
            return;
        }
        rememberRows();
        if (how == SelectMode.ONLY) {
            seen.clear();
        }
        show(lead(next).or(shown::get), new Chosen.Tree(next));
    }

    /** Selects a row of the shown directory's table, which stays shown. */
    public void selectRow(TreePath key, SelectMode how, EntryList rows) {
        Selection before = isInTable() ? selection.get() : Selection.none();
        Selection next = switch (how) {
            case ONLY -> Selection.only(key);
            case TOGGLE -> before.toggled(key);
            case EXTEND -> before.extendedTo(key, rows);
        };
        if (how == SelectMode.ONLY) {
            seen.clear();
        }
        choose(new Chosen.Table(next));
    }

    /** Selects a key in the shown directory's table, which the watch may not have added yet. */
    public void selectNewRow(TreePath key) {
        choose(new Chosen.Table(Selection.only(key)));
    }

    /** Selects all rows of the shown directory's table. */
    public void selectAllRows(EntryList rows) {
        Optional<KeyTree.Directory> listed = shown.get().equals(descendants.directory())
                ? descendants.listed()
                : shown.get().flatMap(tree.get()::listed);
        listed.filter(_ -> rows.size() > 0).ifPresent(directory -> {
            selectRow(rows.get(0).key(), SelectMode.ONLY, rows);
            choose(chosen.with(chosen.rows().allOf(directory)));
        });
    }

    public boolean isInTable() {
        return chosen instanceof Chosen.Table;
    }

    /** The number of selected paths that still exist. */
    public int count() {
        if (chosen instanceof Chosen.Results results) {
            return results.entries().size();
        }
        if (rowCount.isEmpty()) {
            Predicate<TreePath> exists = isInAllLevels() ? path -> found(path).isPresent() : tree.get()::mayExist;
            rowCount = OptionalInt.of(
                    (int) selection.get().keys().stream().filter(exists).count());
        }
        return rowCount.getAsInt();
    }

    void accept(List<Event> events) {
        List<TreePath> deleted = events.stream()
                .filter(Event::isDelete)
                .map(event -> event.node().path())
                .flatMap(path -> Stream.of(path, path.asOwnKey()))
                .filter(this::isFoundKey)
                .toList();
        if (chosen instanceof Chosen.Results results && !deleted.isEmpty()) {
            Map<TreePath, TreeEntry> remaining = new HashMap<>(results.entries());
            deleted.forEach(remaining::remove);
            chosen = new Chosen.Results(results.rows(), remaining);
        }
    }

    ReadOnlyObjectProperty<Optional<TreePath>> shownProperty() {
        return shown.getReadOnlyProperty();
    }

    /** Selects all entries of the directory that contains the cursor. */
    public void selectSiblings() {
        selection
                .get()
                .cursor()
                .filter(cursor -> !cursor.isPlaceholder() && !cursor.key().equals(top.get()))
                .map(cursor -> cursor.key().parent())
                .filter(directory -> directory.isAtOrBelow(top.get()))
                .flatMap(tree.get()::listed)
                .ifPresent(children -> choose(chosen.with(chosen.rows().allOf(children))));
    }

    /** Deselects the lines that a collapsed directory hides. If the cursor was on one, shows that directory. */
    void closed(TreePath directory) {
        if (!(chosen instanceof Chosen.Tree)) {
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
            Selection next = chosen.rows().withCursor(LineId.of(directory));
            show(lead(next).or(() -> Optional.of(directory)), new Chosen.Tree(next));
        }
    }
}
