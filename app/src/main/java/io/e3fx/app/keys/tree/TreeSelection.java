package io.e3fx.app.keys.tree;

import io.e3fx.app.keys.tree.KeyTreeViewModel.SelectMode;
import io.e3fx.client.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** The tree's selection, and the one selected path that is shown beside the tree. Confined to the FX thread. */
final class TreeSelection {

    private final ReadOnlyObjectWrapper<Selection> selection = new ReadOnlyObjectWrapper<>(Selection.none());
    private final ReadOnlyObjectWrapper<Optional<Key>> selected = new ReadOnlyObjectWrapper<>(Optional.empty());

    private Map<Key, TreeEntry> found = Map.of();

    /** The selected search results; empty if the selection was made in the tree. */
    Map<Key, TreeEntry> found() {
        return found;
    }

    void selectFound(List<TreeEntry> entries, Key shown) {
        found = entries.stream().collect(Collectors.toMap(TreeEntry::key, entry -> entry));
        selected.set(Optional.of(shown));
        selection.set(new Selection(Optional.of(LineId.of(shown)), Optional.empty(), found.keySet(), 0, false));
    }

    /** The most recently selected path. */
    ReadOnlyObjectProperty<Optional<Key>> selectedProperty() {
        return selected.getReadOnlyProperty();
    }

    /** The whole selection and the keyboard cursor. */
    ReadOnlyObjectProperty<Selection> selectionProperty() {
        return selection.getReadOnlyProperty();
    }

    /** Selects only this path. */
    void select(Optional<Key> key) {
        found = Map.of();
        selected.set(key);
        selection.set(key.map(Selection::only).orElse(Selection.none()));
    }

    /** Selects a visible line. For a placeholder row, only moves the cursor. */
    void selectLine(LineId id, SelectMode how, TreeLines lines) {
        found = Map.of();
        Selection before = selection.get();
        Selection next = switch (how) {
            case EXTEND -> before.extendedTo(id, lines);
            case ONLY -> id.isPlaceholder() ? before.withCursor(id) : Selection.only(id.key());
            case TOGGLE -> id.isPlaceholder() ? before.withCursor(id) : before.toggled(id.key());
        };
        if (!id.isPlaceholder() && next.contains(id.key())) {
            selected.set(Optional.of(id.key()));
        }
        selection.set(next);
    }

    /**
     * Selects all entries of the directory that contains the cursor.
     *
     * @param top the top directory, which has no siblings
     * @param shown returns a directory's visible children
     */
    void selectSiblings(Key top, Function<Key, Optional<KeyTree.Directory>> shown) {
        selection
                .get()
                .cursor()
                .filter(cursor -> !cursor.isPlaceholder() && !cursor.key().equals(top))
                .map(cursor -> cursor.key().parent())
                .flatMap(shown)
                .ifPresent(children -> selection.set(selection.get().allOf(children)));
    }

    /** Moves the selection to a newly collapsed directory if the cursor was inside that directory. */
    void closed(Key directory) {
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
