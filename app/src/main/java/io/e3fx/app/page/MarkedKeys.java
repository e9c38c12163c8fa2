package io.e3fx.app.page;

import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;

/**
 * A list of keys and directories that the user has marked in one cluster, such as bookmarks. Confined to the FX thread.
 */
public final class MarkedKeys {

    /** The maximum number of marks. A longer list would be hard to read. */
    public static final int MAX_MARKS = 100;

    private final ReadOnlyObjectWrapper<List<TreePath>> paths = new ReadOnlyObjectWrapper<>(List.of());
    private Consumer<? super List<TreePath>> remember = _ -> {};

    /** The marked paths, the latest at the end. */
    public ReadOnlyObjectProperty<List<TreePath>> pathsProperty() {
        return paths.getReadOnlyProperty();
    }

    /** Restores the marks saved by an earlier run of the app, and notifies the listener of each later change. */
    public void open(List<TreePath> before, Consumer<? super List<TreePath>> listener) {
        remember = listener;
        List<TreePath> early = paths.get();
        paths.set(Stream.concat(before.stream(), early.stream()).distinct().toList());
        if (!early.isEmpty()) {
            listener.accept(paths.get());
        }
    }

    /**
     * Marks a key or directory, or removes its mark.
     *
     * @return false when there are {@link #MAX_MARKS} marks already
     */
    public boolean toggle(TreePath path) {
        List<TreePath> next = new ArrayList<>(paths.get());
        if (!next.remove(path)) {
            if (next.size() >= MAX_MARKS) {
                return false;
            }
            next.add(path);
        }
        paths.set(List.copyOf(next));
        remember.accept(paths.get());
        return true;
    }

    /** Whether the selected key is marked. Tracks both the selection and the marks. */
    public ObservableValue<Boolean> isMarked(ObservableValue<Optional<TreePath>> selected) {
        return selected.flatMap(
                key -> paths.map(all -> key.filter(all::contains).isPresent()));
    }
}
