package io.e3fx.app.keys.tree;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.live.Read;
import io.e3fx.app.page.Freshness;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyAccess.Lookup;
import io.e3fx.client.tree.KeyRow;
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
    private final EmptiedDirectories emptied;
    /** The placeholder row of each directory whose load failed, was cancelled or found too many children. */
    private final Map<TreePath, TreeRow> placeholders = new HashMap<>();
    /** The directories that must be reloaded because the watch may have missed events. */
    private final Set<TreePath> outdated = new HashSet<>();

    private final ReadOnlyObjectWrapper<Freshness> freshness = new ReadOnlyObjectWrapper<>(Freshness.CURRENT);

    TreeLoader(
            TreePath top,
            Supplier<TreePath> viewTop,
            ObjectProperty<KeyTree> tree,
            LiveReads live,
            Function<EtcdException, String> failureMessages,
            Consumer<TreePath> onListed,
            Consumer<Set<TreePath>> onChanged) {
        this.top = top;
        this.viewTop = viewTop;
        this.tree = tree;
        this.failureMessages = failureMessages;
        this.onListed = onListed;
        this.onChanged = onChanged;
        loads = new DirectoryLoads(live, KeyAccess::lookUp, new Listings());
        rereads = new Rereads(live, tree::get, this::found, directory -> loads.enqueueLast(Set.of(directory)));
        emptied = new EmptiedDirectories(live, this::mayVanish, this::emptied);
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

    /** Marks all loaded directories as outdated, because the watch has skipped changes or the source is another one. */
    void markOutdated() {
        emptied.forgetCounts();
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
        emptied.forgetCounts();
        tree.set(KeyTree.empty(Optional.empty()));
    }

    /** Applies the changes that the watch has reported. */
    KeyTree.Step apply(List<KeyTree.Change> changes) {
        KeyTree.Step step = tree.get().apply(changes);
        tree.set(step.tree());
        changes.stream().filter(KeyTree.Change::isRemoval).forEach(change -> emptied.countDelete(change.key()));
        checkEmptied(changes);
        return step;
    }

    /** Repeats a check for empty directories that has failed. */
    void tick() {
        emptied.check();
    }

    /** Has the v3 directories checked that may have vanished with these changes. */
    private void checkEmptied(List<KeyTree.Change> changes) {
        if (tree.get().placement() == Placement.V2) {
            return;
        }
        for (KeyTree.Change change : changes) {
            if (change.isRemoval()) {
                emptied.doubtParents(change.key());
            }
            if (mayBeOnlyMarker(change.key())) {
                emptied.doubt(change.key());
            }
        }
        emptied.check();
    }

    /** Whether a loaded directory has no keys below it, and no row that says whether it has a marker. */
    private boolean mayBeOnlyMarker(TreePath path) {
        KeyTree now = tree.get();
        return now.listed(path).isPresent() && now.listed(path.parent()).isEmpty() && !now.hasRowsBelow(path);
    }

    /** The start directory keeps its line, and the key of its name stays a row of it. */
    private boolean mayVanish(TreePath directory) {
        boolean isShown = tree.get().isDirectory(directory)
                || tree.get().listed(directory).isPresent();
        return isShown && !top.isAtOrBelow(directory);
    }

    private void emptied(EmptiedDirectories.Emptied result, List<Event> later) {
        Map<TreePath, Optional<TreeEntry>> rows = new HashMap<>();
        result.ownKeys()
                .forEach((path, own) -> rows.put(path, own.map(key -> Placement.V3.entry(new KeyRow(path, key)))));
        reread(rows, result.revision(), later);
    }

    /** Whether the directory is loaded or loading, or has a row that says why it is neither. */
    public boolean isRequested(TreePath directory) {
        return tree.get().listed(directory).isPresent()
                || loads.progress(directory).isPresent()
                || placeholders.containsKey(directory);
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

    /** A directory that is neither loaded nor loading does not exist, and is shown as empty. */
    private TreeRow unloadedPlaceholder(TreePath directory) {
        return loads.progress(directory)
                .<TreeRow>map(progress -> new TreeRow.Loading(directory, progress.children(), progress.bytes()))
                .orElseGet(() -> new TreeRow.Nothing(directory, TreeRow.Reason.EMPTY));
    }

    private void show(TreePath directory, KeyTree.Directory listing, List<KeyTree.Change> later) {
        tree.set(tree.get().loaded(directory, listing, later));
        checkEmptied(later);
        onListed.accept(directory);
    }

    /** If the directory has appeared since the read, its rows follow from the changes alone. */
    private void foundNoDirectory(TreePath directory, Lookup lookup, List<KeyTree.Change> later) {
        Optional<TreeEntry> key = lookup.node().map(TreeEntry::of);
        tree.set(tree.get()
                .reread(Map.of(directory, key), lookup.revision(), later)
                .tree());
        boolean isFlat = tree.get().placement() == Placement.V3;
        boolean keepsOwnKey = isFlat && directory.equals(top);
        boolean hasAppeared = later.stream()
                .anyMatch(change -> !change.isRemoval()
                        && (keepsOwnKey
                                || change.entry().isDirectory()
                                || !change.key().equals(directory)));
        if (hasAppeared || tree.get().isDirectory(directory) || (keepsOwnKey && key.isPresent())) {
            List<TreeEntry> own = key.filter(_ -> isFlat).map(row -> row.at(directory.asOwnKey())).stream()
                    .toList();
            show(directory, new KeyTree.Directory(lookup.revision(), Children.of(own), true), later);
        }
    }

    private void changed(TreePath... directories) {
        onChanged.accept(Set.copyOf(List.of(directories)));
    }

    private void found(TreePath path, Lookup lookup, List<Event> later) {
        reread(Map.of(path, lookup.node().map(TreeEntry::of)), lookup.revision(), later);
    }

    /** See {@link KeyTree#reread}. */
    void reread(Map<TreePath, Optional<TreeEntry>> rows, long revision, List<Event> events) {
        List<KeyTree.Change> later = changes(events);
        KeyTree.Step step = tree.get().reread(rows, revision, later);
        tree.set(step.tree());
        checkEmptied(later);
        step.directories().forEach(onListed);
        if (!step.directories().isEmpty()) {
            onChanged.accept(step.directories());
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

    private List<KeyTree.Change> changes(List<Event> events) {
        return tree.get().placement().changes(events);
    }

    private final class Listings implements DirectoryLoads.Receiver {
        /** Shows a partial listing, unless the directory already has a complete listing or at least as many rows. */
        @Override
        public void progressed(TreePath directory, Children first, List<Event> later) {
            int shown = tree.get()
                    .listed(directory)
                    .map(rows -> rows.children().size())
                    .orElse(0);
            if (tree.get().directory(directory).isEmpty() && first.size() > shown) {
                // The revision of a partial listing is not known yet.
                show(directory, new KeyTree.Directory(0, first, false), changes(later));
            }
            changed(directory);
        }

        @Override
        public void loaded(TreePath directory, Read.Response<DirectoryLoads.Loaded> response) {
            placeholders.remove(directory);
            outdated.remove(directory);
            DirectoryLoads.Loaded loaded = response.value();
            Lookup lookup = loaded.lookup();
            if (lookup.node().isPresent() && loaded.isTooMany()) {
                placeholders.put(directory, new TreeRow.Nothing(directory, TreeRow.Reason.TOO_MANY));
            } else if (lookup.node().orElse(null) instanceof DirectoryNode) {
                show(
                        directory,
                        new KeyTree.Directory(lookup.revision(), loaded.children(), true),
                        changes(response.later()));
                rereads.directoryLoaded(directory);
            } else {
                foundNoDirectory(directory, lookup, changes(response.later()));
            }
            if (response.isBehind()) {
                outdated.add(directory);
            }
            changed(directory, directory.parent());
        }

        @Override
        public void failed(TreePath directory, EtcdException failure) {
            placeholders.remove(directory);
            if (tree.get().directory(directory).isEmpty()) {
                placeholders.put(directory, new TreeRow.Unreadable(directory, failureMessages.apply(failure)));
            }
            changed(directory, directory.parent());
        }
    }
}
