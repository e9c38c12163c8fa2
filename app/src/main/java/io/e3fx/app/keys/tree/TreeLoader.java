package io.e3fx.app.keys.tree;

import io.e3fx.app.ui.Background;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyAccess.Lookup;
import io.e3fx.client.tree.TreePath;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Reads directories into the {@link KeyTree}, and knows which are incomplete or outdated. Confined to the FX thread.
 */
public final class TreeLoader {
    private final TreePath top;
    private final Supplier<TreePath> viewTop;
    private final ObjectProperty<KeyTree> tree;
    private final Function<EtcdException, String> failureMessages;
    private final Consumer<TreePath> onListed;
    private final Consumer<Set<TreePath>> onChanged;
    private final DirectoryLoads loads;
    private final Rereads rereads;
    /** The placeholder row of each directory whose load failed, was cancelled or found too many children. */
    private final Map<TreePath, TreeRow> placeholders = new HashMap<>();
    /** The directories that must be reloaded because the watch may have missed events. */
    private final Set<TreePath> outdated = new HashSet<>();

    private final ReadOnlyObjectWrapper<Freshness> freshness = new ReadOnlyObjectWrapper<>(Freshness.CURRENT);

    TreeLoader(
            TreePath top,
            Supplier<TreePath> viewTop,
            ObjectProperty<KeyTree> tree,
            Supplier<KeyAccess> source,
            Background background,
            Function<EtcdException, String> failureMessages,
            Consumer<TreePath> onListed,
            Consumer<Set<TreePath>> onChanged) {
        this.top = top;
        this.viewTop = viewTop;
        this.tree = tree;
        this.failureMessages = failureMessages;
        this.onListed = onListed;
        this.onChanged = onChanged;
        loads = new DirectoryLoads(
                (directory, listing) -> source.get().list(directory, listing),
                background,
                this::progressed,
                this::loaded,
                this::notLoaded);
        rereads = new Rereads(
                source, background, tree::get, this::reread, directory -> loads.enqueueLast(Set.of(directory)));
    }

    Rereads rereads() {
        return rereads;
    }

    /**
     * Whether a directory has no rows to show yet: either its load has not delivered any, or it is the top directory
     * and could not be read.
     */
    boolean lacksFirstRows() {
        return loads.awaitsFirstRows() || (tree.get().listed(top).isEmpty() && placeholders.containsKey(top));
    }

    /** Whether the loaded tree may lack changes that the watch did not deliver. */
    public ReadOnlyObjectProperty<Freshness> freshnessProperty() {
        return freshness.getReadOnlyProperty();
    }

    /** Retries the failed or cancelled load that a placeholder row reports. */
    public void retry(TreeRow placeholder) {
        switch (placeholder) {
            case TreeRow.Unreadable unreadable -> reload(unreadable.path());
            case TreeRow.Nothing nothing when nothing.reason() == TreeRow.Reason.CANCELLED -> reload(nothing.path());
            case TreeRow.Nothing _, TreeRow.Loading _, TreeRow.Node _ -> {}
        }
    }

    /** Retries the loads that have failed, but not those that the user has cancelled. */
    public void retryFailed() {
        for (TreeRow placeholder : List.copyOf(placeholders.values())) {
            if (placeholder instanceof TreeRow.Unreadable) {
                retry(placeholder);
            }
        }
    }

    /** Loads a directory if necessary, without expanding it. */
    public void ensureLoaded(TreePath directory) {
        boolean isKnown = tree.get().directory(directory).isPresent()
                || loads.progress(directory).isPresent();
        if (!isKnown) {
            reload(directory);
        }
    }

    /** Cancels loading a directory; returns false if it was not loading. */
    public boolean cancel(TreePath directory) {
        if (!loads.cancel(directory)) {
            return false;
        }
        if (tree.get().directory(directory).isEmpty()) {
            placeholders.put(directory, new TreeRow.Nothing(directory, TreeRow.Reason.CANCELLED));
        }
        changed(directory);
        return true;
    }

    public void reload(TreePath directory) {
        placeholders.remove(directory);
        loads.enqueueFirst(directory);
        changed(directory);
    }

    /** Loads a directory if necessary, but does not repeat a load that failed or was cancelled. */
    void loadUnlessStopped(TreePath directory) {
        if (!placeholders.containsKey(directory)) {
            ensureLoaded(directory);
        }
    }

    void reloadAll() {
        Set<TreePath> directories = new HashSet<>(placeholders.keySet());
        directories.addAll(tree.get().loadedDirectories());
        directories.add(top);
        directories.add(viewTop.get());
        placeholders.clear();
        loads.enqueueLast(directories);
        onChanged.accept(directories);
    }

    /**
     * Marks all loaded directories as outdated. Directory reads that are in flight are repeated.
     *
     * @param isNewSource true if the key source has changed, so that those reads must restart at once; false to let
     *     them finish first
     */
    void markOutdated(boolean isNewSource) {
        if (isNewSource) {
            loads.restart();
        } else {
            loads.markStale();
        }
        tree.set(tree.get().afterGap());
        outdated.addAll(tree.get().loadedDirectories());
    }

    /** Records the outcome of polling a directory's visible rows. */
    void polled(TreePath directory, boolean isCurrent) {
        if (isCurrent) {
            outdated.remove(directory);
        } else {
            outdated.add(directory);
        }
        changed(directory);
    }

    void reloadOutdated() {
        loads.enqueueLast(Set.copyOf(outdated));
        updateFreshness();
    }

    void clear() {
        loads.cancelAll();
        placeholders.clear();
        tree.set(KeyTree.empty(Optional.empty()));
    }

    /**
     * Applies watch events to the tree. A listing that is still loading needs these events replayed when it arrives.
     * The tree keeps only recent events for that, so this method saves the older ones that the tree evicts.
     */
    KeyTree.Step apply(List<Event> events) {
        KeyTree.Step step = tree.get().apply(events);
        step.evicted().forEach(loads::retain);
        tree.set(step.tree());
        return step;
    }

    /** Why the directory's rows are incomplete; absent if it is fully loaded. */
    public Optional<TreeRow> status(TreePath directory) {
        return Optional.ofNullable(placeholders.get(directory))
                .or(() -> tree.get().directory(directory).isPresent()
                        ? Optional.empty()
                        : Optional.of(unloadedPlaceholder(directory)));
    }

    /** Returns the rows directly under the directory. */
    TreeLines.Contents contents(TreePath directory, ChangeMarks marks) {
        Children listed =
                tree.get().listed(directory).map(KeyTree.Directory::children).orElse(Children.none());
        boolean isAddedSince = loads.progress(directory).isEmpty()
                && !placeholders.containsKey(directory)
                && marks.of(directory, true).added() > 0;
        Optional<TreeRow> status = status(directory);
        if (status.isPresent() && !isAddedSince) {
            return new TreeLines.Contents(listed, status);
        }
        Children shown = marks.withAdded(directory, listed);
        return shown.isEmpty()
                ? TreeLines.Contents.of(new TreeRow.Nothing(directory, TreeRow.Reason.EMPTY))
                : TreeLines.Contents.of(shown);
    }

    /**
     * Returns the placeholder row for an unloaded directory. If the top directory does not exist, it is shown as empty.
     */
    private TreeRow unloadedPlaceholder(TreePath directory) {
        Optional<DirectoryLoads.Progress> progress = loads.progress(directory);
        if (progress.isEmpty() && (directory.equals(top) || directory.equals(viewTop.get()))) {
            return new TreeRow.Nothing(directory, TreeRow.Reason.EMPTY);
        }
        return new TreeRow.Loading(
                directory,
                progress.map(DirectoryLoads.Progress::children).orElse(0),
                progress.map(DirectoryLoads.Progress::bytes).orElse(0L));
    }

    /** Shows a partial listing, unless the directory already has a complete listing or at least as many rows. */
    private void progressed(TreePath directory, Children firstRows) {
        int shown =
                tree.get().listed(directory).map(rows -> rows.children().size()).orElse(0);
        if (tree.get().directory(directory).isEmpty() && firstRows.size() > shown) {
            // The revision of a partial listing is not known yet. Pass 0, so that the tree applies all of its retained
            // watch events to the listing.
            show(directory, new KeyTree.Directory(0, firstRows, false));
        }
        changed(directory);
    }

    private void show(TreePath directory, KeyTree.Directory listing) {
        tree.set(tree.get().loaded(directory, listing, loads.retained(directory)));
        onListed.accept(directory);
    }

    private void loaded(TreePath directory, DirectoryLoads.Loaded loaded) {
        placeholders.remove(directory);
        outdated.remove(directory);
        Lookup lookup = loaded.lookup();
        if (lookup.node().isPresent() && loaded.isTooMany()) {
            placeholders.put(directory, new TreeRow.Nothing(directory, TreeRow.Reason.TOO_MANY));
        } else if (lookup.node().filter(DirectoryNode.class::isInstance).isPresent()) {
            show(directory, new KeyTree.Directory(lookup.revision(), loaded.children(), true));
            rereads.directoryLoaded(directory);
        } else {
            update(directory, lookup);
        }
        changed(directory, directory.parent());
    }

    private void notLoaded(TreePath directory, EtcdException failure) {
        placeholders.remove(directory);
        if (tree.get().directory(directory).isEmpty()) {
            placeholders.put(directory, new TreeRow.Unreadable(directory, failureMessages.apply(failure)));
        }
        changed(directory, directory.parent());
    }

    private void changed(TreePath... directories) {
        onChanged.accept(Set.copyOf(List.of(directories)));
    }

    private void update(TreePath key, Lookup lookup) {
        tree.set(lookup.node()
                .map(node -> tree.get().reread(TreeEntry.of(node), lookup.revision()))
                .orElseGet(() -> tree.get().missing(key, lookup.revision())));
    }

    void reread(TreePath key, Lookup lookup) {
        KeyTree before = tree.get();
        update(key, lookup);
        if (!before.entry(key).equals(tree.get().entry(key))) {
            changed(key.parent());
        }
    }

    void updateFreshness() {
        outdated.retainAll(tree.get().loadedDirectories());
        if (outdated.isEmpty()) {
            freshness.set(Freshness.CURRENT);
        } else {
            boolean isLoading =
                    outdated.stream().anyMatch(path -> loads.progress(path).isPresent());
            freshness.set(isLoading ? Freshness.RELOADING : Freshness.OUTDATED);
        }
    }
}
