package io.e3fx.app.keys;

import io.e3fx.app.keys.KeyTreeViewModel.Choice;
import io.e3fx.launcher.client.Key;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** What is chosen in the tree, and which of it is shown beside. Confined to the FX thread. */
final class TreeSelection {

    private final ReadOnlyObjectWrapper<Selection> selection = new ReadOnlyObjectWrapper<>(Selection.none());
    private final ReadOnlyObjectWrapper<Optional<Key>> selected = new ReadOnlyObjectWrapper<>(Optional.empty());

    /** The path that was chosen last. */
    ReadOnlyObjectProperty<Optional<Key>> selectedProperty() {
        return selected.getReadOnlyProperty();
    }

    /** All that is chosen, and where the keyboard stands. */
    ReadOnlyObjectProperty<Selection> selectionProperty() {
        return selection.getReadOnlyProperty();
    }

    /** Chooses a path alone. */
    void select(Optional<Key> key) {
        selected.set(key);
        selection.set(key.map(Selection::only).orElse(Selection.none()));
    }

    /** Chooses a visible line, or just stands on it when it is a remark. */
    void choose(LineId id, Choice how, TreeLines lines) {
        Selection before = selection.get();
        Selection next = switch (how) {
            case EXTEND -> before.extendedTo(id, lines);
            case ONLY -> id.isRemark() ? before.withCursor(id) : Selection.only(id.key());
            case TOGGLE -> id.isRemark() ? before.withCursor(id) : before.toggled(id.key());
        };
        if (!id.isRemark() && next.contains(id.key())) {
            selected.set(Optional.of(id.key()));
        }
        selection.set(next);
    }

    /**
     * Chooses all in the directory in which the cursor stands.
     *
     * @param top beside it there is nothing
     * @param shown the children of a directory
     */
    void chooseSiblings(Key top, Function<Key, Optional<Children>> shown) {
        selection
                .get()
                .cursor()
                .filter(cursor -> !cursor.isRemark() && !cursor.key().equals(top))
                .map(cursor -> cursor.key().parent())
                .flatMap(shown)
                .ifPresent(children -> selection.set(selection.get().allOf(children)));
    }

    /** After a directory was closed the cursor does not stand on what is no longer seen. */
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
