package io.e3fx.app.page;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** Keys and directories of one cluster that a person has marked, for one purpose. Confined to the FX thread. */
public final class MarkedKeys {

    /** A person would have to search in a longer list. */
    public static final int MOST = 100;

    private final ReadOnlyObjectWrapper<List<String>> paths = new ReadOnlyObjectWrapper<>(List.of());
    private Consumer<? super List<String>> remember = _ -> {};

    /** The marked paths, the latest at the end. */
    public ReadOnlyObjectProperty<List<String>> pathsProperty() {
        return paths.getReadOnlyProperty();
    }

    /** Restores the marks of an earlier run, and tells the listener each change from then on. */
    public void open(List<String> before, Consumer<? super List<String>> listener) {
        remember = listener;
        List<String> early = paths.get();
        paths.set(Stream.concat(before.stream(), early.stream()).distinct().toList());
        if (!early.isEmpty()) {
            listener.accept(paths.get());
        }
    }

    /**
     * Marks a key or directory, or removes its mark.
     *
     * @return false when there are {@link #MOST} marks already
     */
    public boolean toggle(String path) {
        List<String> next = new ArrayList<>(paths.get());
        if (!next.remove(path)) {
            if (next.size() >= MOST) {
                return false;
            }
            next.add(path);
        }
        paths.set(List.copyOf(next));
        remember.accept(paths.get());
        return true;
    }
}
