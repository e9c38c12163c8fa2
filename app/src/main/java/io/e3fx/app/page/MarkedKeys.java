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
import javafx.util.Subscription;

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

    /**
     * Follows the stored marks, which other tabs of the cluster change too, until the subscription is cancelled.
     *
     * @param store replaces the stored marks
     */
    public Subscription open(ObservableValue<List<TreePath>> stored, Consumer<? super List<TreePath>> store) {
        remember = store;
        List<TreePath> early = paths.get();
        if (!early.isEmpty()) {
            store.accept(Stream.concat(stored.getValue().stream(), early.stream())
                    .distinct()
                    .toList());
        }
        return stored.subscribe(paths::set);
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
