package io.e3fx.app.keys.tabs;

import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** The open keys and directories of one cluster. Confined to the FX thread. */
public final class KeyTabsViewModel {

    private final Supplier<Set<TreePath>> drafts;
    private final ReadOnlyObjectWrapper<KeyTabs> tabs = new ReadOnlyObjectWrapper<>(KeyTabs.none());

    /**
     * Creates a model with no tabs.
     *
     * @param drafts the keys that have drafts, whose tabs are pinned
     */
    public KeyTabsViewModel(Supplier<Set<TreePath>> drafts) {
        this.drafts = drafts;
    }

    public ReadOnlyObjectProperty<KeyTabs> tabsProperty() {
        return tabs.getReadOnlyProperty();
    }

    /**
     * Shows a key or directory in its existing tab, or else in the preview tab. The tab is pinned if the key has a
     * draft.
     */
    public void show(TreePath path) {
        set(tabs.get().show(path, drafts.get()::contains));
        if (drafts.get().contains(path)) {
            pin(path);
        }
    }

    /** Shows a key or directory in a pinned tab. */
    public void open(TreePath path) {
        show(path);
        pin(path);
    }

    /** Shows a path in place of the shown one, whose tab stays open only if it has a draft. */
    public void replaceShown(TreePath path) {
        Optional<KeyTabs.Tab> old = tabs.get().shown().flatMap(tabs.get()::tab);
        show(path);
        if (old.isPresent() && old.get().isPinned()) {
            pin(path);
            close(other -> other.equals(old.get().path()) && !drafts.get().contains(other));
        }
    }

    /** Pins the key's tab, if it has one. */
    public void pin(TreePath path) {
        set(tabs.get().pin(path));
    }

    /**
     * Reopens the saved tabs. Also shows the previously active tab, unless the user has already navigated elsewhere.
     *
     * @param first the path that is shown when a cluster is opened; its preview tab is closed if a saved tab is shown
     *     instead
     */
    public void reopen(OpenTabs before, TreePath first) {
        boolean isUntouched =
                tabs.get().tabs().stream().allMatch(tab -> tab.path().equals(first) && !tab.isPinned());
        set(tabs.get().withRestored(before));
        if (isUntouched && before.shown().isPresent()) {
            show(before.shown().get());
            close(path -> path.equals(first) && !before.paths().contains(first));
        }
    }

    public void close(Predicate<TreePath> isClosed) {
        set(tabs.get().close(isClosed));
    }

    /** Shows the tab to the right, wrapping around. */
    public void next() {
        tabs.get().neighbour(1).ifPresent(this::show);
    }

    /** Shows the tab to the left, wrapping around. */
    public void previous() {
        tabs.get().neighbour(-1).ifPresent(this::show);
    }

    /** The open paths, from left to right. */
    public List<TreePath> paths() {
        return tabs.get().tabs().stream().map(KeyTabs.Tab::path).toList();
    }

    private void set(KeyTabs next) {
        if (!next.equals(tabs.get())) {
            tabs.set(next);
        }
    }
}
