package io.e3fx.app.keys.tree;

import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.DirectoryNode;
import io.e3fx.client.kv.Event;
import io.e3fx.client.kv.KeyAccess;
import io.e3fx.client.kv.KeyAccess.Lookup;
import io.e3fx.client.kv.KeyNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/**
 * The key tree's state: loads directories on expansion, applies watch events, and tracks expansion and selection.
 * Confined to the FX thread.
 */
public final class KeyTreeViewModel {

    /** Notified when directories' children or keys change. */
    public interface Listener {
        /** Called with the directories whose children may have changed, and the keys that were added or updated. */
        void changed(Set<Key> directories, Set<Key> keys);
    }

    /** How selecting a line affects the existing selection. */
    public enum SelectMode {
        /** Selects only this line. */
        ONLY,
        /** Adds the line to the selection, or removes it. */
        TOGGLE,
        /** Selects the range from the anchor to this line. */
        EXTEND
    }

    /** Rows that scroll out of view within this time are not loaded. */
    private static final Duration PREVIEW_PAUSE = Duration.ofMillis(80);

    private final Key top;
    private final Function<EtcdException, String> failureMessages;
    private final AtomicReference<KeyAccess> source;
    private final DirectoryCounts counts;
    private final DirectoryLoads loads;
    private final Rereads rereads;
    private final RowPreviews previews;

    private final DirectoryContents contents;
    private final ReadOnlyObjectWrapper<KeyTree> tree;
    private final ReadOnlyObjectWrapper<TreeLines> lines = new ReadOnlyObjectWrapper<>(TreeLines.none());
    private final TreeSelection selectionModel = new TreeSelection();

    private final ExpandedDirectories expanded = new ExpandedDirectories();

    /** The directories that have not been reloaded since the last gap in the watch. */
    private final Set<Key> outdated = new HashSet<>();

    private final ReadOnlyObjectWrapper<Freshness> freshness = new ReadOnlyObjectWrapper<>(Freshness.CURRENT);
    private final List<Listener> listeners = new ArrayList<>();

    /** In the past, a directory stays expanded across revisions in which it does not exist. */
    private boolean isPast;

    private ChangeMarks marks = new ChangeMarks(0);

    /** A tree of all keys. */
    KeyTreeViewModel(KeyAccess access, Background background, Function<EtcdException, String> failureMessages) {
        this(Key.ROOT, true, access, background, failureMessages);
    }

    /**
     * Creates a tree with nothing loaded.
     *
     * @param top the root of the displayed subtree
     * @param hasHiddenKeys whether listings and watches omit names that begin with an underscore
     * @param failureMessages formats an error message
     */
    public KeyTreeViewModel(
            Key top,
            boolean hasHiddenKeys,
            KeyAccess access,
            Background background,
            Function<EtcdException, String> failureMessages) {
        tree = new ReadOnlyObjectWrapper<>(KeyTree.empty(hasHiddenKeys));
        this.top = top;
        this.failureMessages = failureMessages;
        source = new AtomicReference<>(access);
        loads = new DirectoryLoads(source::get, background, this::progressed, this::loaded, this::notLoaded);
        rereads = new Rereads(
                source::get, background, tree::get, this::reread, directory -> loads.enqueueLast(Set.of(directory)));
        previews = new RowPreviews(
                source::get,
                background,
                load -> background.mailbox().postAfter(PREVIEW_PAUSE, load),
                directory -> reread(
                        directory.key(), new Lookup(Optional.of(directory.asDirectory()), directory.modRevision())));

        contents = new DirectoryContents(top, tree::get, loads);
        counts = new DirectoryCounts(
                top,
                source::get,
                background,
                tree::get,
                previews,
                () -> loads.awaitsFirstRows()
                        || (tree.get().listed(top).isEmpty()
                                && contents.withPlaceholders().contains(top)));
    }

    /** The root of the displayed subtree. */
    public Key top() {
        return top;
    }

    public ReadOnlyObjectProperty<KeyTree> treeProperty() {
        return tree.getReadOnlyProperty();
    }

    /** Whether the loaded tree may lack changes that the watch did not deliver. */
    public ReadOnlyObjectProperty<Freshness> freshnessProperty() {
        return freshness.getReadOnlyProperty();
    }

    /** The visible lines. */
    public ReadOnlyObjectProperty<TreeLines> linesProperty() {
        return lines.getReadOnlyProperty();
    }

    /** The most recently selected path, which is shown beside the tree. */
    public ReadOnlyObjectProperty<Optional<Key>> selectedProperty() {
        return selectionModel.selectedProperty();
    }

    /** The whole selection and the keyboard cursor. */
    public ReadOnlyObjectProperty<Selection> selectionProperty() {
        return selectionModel.selectionProperty();
    }

    /** The selected keys and directories that still exist, sorted by path. */
    public List<Key> selectedKeys() {
        if (!selectionModel.found().isEmpty()) {
            return selectionModel.found().keySet().stream().sorted().toList();
        }
        return tree.get().present(selectionModel.selectionProperty().get().keys());
    }

    /** Whether this is a selected search result that was read as a key. A bookmark has not been read. */
    public boolean isFoundKey(Key path) {
        TreeEntry found = selectionModel.found().get(path);
        return found != null && !found.isDirectory() && found.modRevision() > 0;
    }

    /** The values and TTLs of the visible rows. */
    public RowPreviews previews() {
        return previews;
    }

    public DirectoryCounts counts() {
        return counts;
    }

    /** Calls the listener at each change until the subscription ends. */
    public Subscription subscribe(Listener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Whether there is a directory of this name, as far as is known. */
    public boolean isDirectory(Key path) {
        return path.equals(top) || entry(path).map(TreeEntry::isDirectory).orElse(false);
    }

    /** The directory at this path; absent if it does not exist or is not known yet. */
    public Optional<KeyNode> knownDirectory(Key path) {
        Optional<TreeEntry> entry =
                path.equals(top) ? tree.get().listed(path).map(_ -> TreeEntry.directory(path, 0)) : entry(path);
        return entry.filter(TreeEntry::isDirectory).map(TreeEntry::asDirectory);
    }

    private Optional<TreeEntry> entry(Key path) {
        return tree.get()
                .entry(path)
                .or(() -> Optional.ofNullable(selectionModel.found().get(path)));
    }

    /** Selects search results without loading their directories, and shows one of them beside the tree. */
    public void selectFound(List<TreeEntry> entries, Key shown) {
        selectionModel.selectFound(entries, shown);
    }

    public void select(Optional<Key> key) {
        selectionModel.select(key);
    }

    /** Selects a visible line. For a placeholder row, only moves the cursor. */
    public void selectLine(LineId id, SelectMode how) {
        selectionModel.selectLine(id, how, lines.get());
    }

    /** Selects all entries of the directory that contains the cursor. */
    public void selectSiblings() {
        selectionModel.selectSiblings(top, tree.get()::listed);
    }

    /** Selects a path and expands its ancestors. Hidden entries along the path are tracked from now on. */
    public void reveal(Key key) {
        List<Key> above = key.ancestors().stream()
                .filter(directory -> directory.isAtOrBelow(top))
                .toList();
        Stream.concat(above.stream(), Stream.of(key))
                .filter(tree.get()::isHidden)
                .forEach(rereads::track);
        above.forEach(this::open);
        select(Optional.of(key));
    }

    public boolean isOpen(Key directory) {
        return expanded.isOpen(directory);
    }

    /** Retries the failed or cancelled load that a placeholder row reports. */
    public void retry(TreeRow placeholder) {
        switch (placeholder) {
            case TreeRow.Unreadable unreadable -> reload(unreadable.path());
            case TreeRow.Nothing nothing when nothing.reason() == TreeRow.Reason.CANCELLED -> reload(nothing.path());
            case TreeRow.Nothing _, TreeRow.Loading _, TreeRow.Node _ -> {}
        }
    }

    /** Expands a directory, loading it if necessary. */
    public void open(Key directory) {
        boolean isNew = expanded.open(directory);
        ensureLoaded(directory);
        if (isNew) {
            showLines();
        }
    }

    /** Expands the directory and all its loaded descendants. */
    public void openLoaded(Key directory) {
        open(directory);
        tree.get().loadedDirectories().stream()
                .filter(path -> path.isAtOrBelow(directory))
                .forEach(expanded::open);
        showLines();
    }

    /** Loads a directory if necessary, without expanding it. */
    public void ensureLoaded(Key directory) {
        boolean isKnown = tree.get().directory(directory).isPresent()
                || loads.progress(directory).isPresent();
        if (!isKnown) {
            reload(directory);
        }
    }

    /** Collapses a directory, which stays loaded and up to date. */
    public void close(Key directory) {
        if (expanded.close(directory)) {
            selectionModel.closed(directory);
            showLines();
        }
    }

    /** Collapses the directory and all its descendants. */
    public void closeAll(Key directory) {
        close(directory);
        expanded.closeBelow(directory);
        showLines();
    }

    /** Cancels loading a directory; returns false if it was not loading. */
    public boolean cancel(Key directory) {
        if (!loads.cancel(directory)) {
            return false;
        }
        if (tree.get().directory(directory).isEmpty()) {
            contents.placeholder(directory, new TreeRow.Nothing(directory, TreeRow.Reason.CANCELLED));
        }
        changed(Set.of(directory), Set.of());
        return true;
    }

    public void reload(Key directory) {
        contents.clearPlaceholder(directory);
        loads.enqueueFirst(directory);
        changed(Set.of(directory), Set.of());
    }

    /** Reads the visible leases again, because a new leader restarts their TTLs. */
    public void leaderChanged() {
        previews.invalidateLeases();
    }

    /** Reloads all loaded directories. */
    public void reloadAll() {
        Set<Key> directories = new HashSet<>(contents.withPlaceholders());
        directories.addAll(tree.get().loadedDirectories());
        directories.add(top);
        contents.clearPlaceholders();
        previews.invalidateAll();
        counts.invalidateAll();
        loads.enqueueLast(directories);
        changed(directories, Set.of());
    }

    /** Switches to another source of keys and reloads everything. */
    public void readFrom(KeyAccess keys) {
        source.set(keys);
        loads.restart();
        reloadAfterGap();
    }

    /** Switches to or from a past revision. Forgets all rows, so that those of two revisions are never mixed. */
    public void startOver(KeyAccess keys, boolean isPastRevision) {
        isPast = isPastRevision;
        Set<Key> forgotten = tree.get().loadedDirectories();
        loads.cancelAll();
        source.set(keys);
        contents.clearPlaceholders();
        tree.set(KeyTree.empty(false));
        counts.clear();
        reloadAll();
        changed(forgotten, Set.of());
    }

    /** The changes since the displayed revision; none unless that is in the past. */
    public ChangeMarks marks() {
        return marks;
    }

    public void showMarks(ChangeMarks next) {
        marks = next;
        changed(tree.get().loadedDirectories(), Set.of());
    }

    private void reloadAfterGap() {
        tree.set(tree.get().afterGap());
        outdated.addAll(tree.get().loadedDirectories());
        reloadAll();
    }

    /** Refreshes entries that may have changed without an event. Call about once a second. */
    public void tick(Instant now) {
        rereads.tick(now);
        previews.tick(now);
        counts.update();
    }

    /** Applies watch updates in order, with one UI update for all their events. */
    public void accept(List<WatchUpdate> updates) {
        List<Event> events = new ArrayList<>();
        for (WatchUpdate update : updates) {
            switch (update) {
                case WatchUpdate.Changed changed -> events.add(changed.event());
                case WatchUpdate.Reload _ -> {
                    events.clear();
                    loads.markStale();
                    reloadAfterGap();
                }
                case WatchUpdate.Live _ -> {
                    loads.enqueueLast(Set.copyOf(outdated));
                    updateFreshness();
                }
                case WatchUpdate.CatchingUp _, WatchUpdate.Stale _ -> {}
            }
        }
        if (!events.isEmpty()) {
            KeyTree.Step step = tree.get().apply(events);
            step.evicted().forEach(loads::retain);
            events.forEach(counts::accept);
            tree.set(step.tree());
            step.directories().forEach(this::closeGone);
            changed(step.directories(), step.keys());
            if (tree.get().directory(top).isEmpty()
                    && !contents.withPlaceholders().contains(top)) {
                ensureLoaded(top);
            }
        }
    }

    /**
     * Applies a change that the root watch does not report: a write to a hidden key, or a TTL refresh. Events for
     * earlier changes may still be in flight.
     */
    public void acceptSilent(Event event) {
        TreeEntry entry = TreeEntry.of(event.node());
        previews.noteTtl(event.node());
        counts.accept(event);
        if (event.isDelete()) {
            tree.set(tree.get().missing(entry.key(), entry.modRevision()));
        } else {
            tree.set(tree.get().reread(entry, entry.modRevision()));
            if (tree.get().isHidden(entry.key())) {
                rereads.track(entry.key());
            }
        }
        closeGone(entry.key().parent());
        changed(Set.of(entry.key().parent()), Set.of(entry.key()));
    }

    /** Why the directory's rows are incomplete; absent if it is fully loaded. */
    public Optional<TreeRow> status(Key directory) {
        return contents.status(directory);
    }

    private void closeGone(Key directory) {
        boolean isPartial =
                tree.get().listed(directory).filter(rows -> !rows.isComplete()).isPresent();
        if (isPast || isPartial || !directory.isAtOrBelow(top)) {
            return;
        }
        expanded.closeGone(
                directory,
                tree.get().directory(directory).map(KeyTree.Directory::children).orElse(Children.none()),
                tree.get()::isHidden);
    }

    /** A directory that is reloaded keeps its rows until the new listing is complete, or longer. */
    private void progressed(Key directory, Children firstRows) {
        int shown =
                tree.get().listed(directory).map(rows -> rows.children().size()).orElse(0);
        if (tree.get().directory(directory).isEmpty() && firstRows.size() > shown) {
            // The listing's revision is not known yet, so all retained events are replayed.
            show(directory, new KeyTree.Directory(0, firstRows, false));
        }
        changed(Set.of(directory), Set.of());
    }

    private void show(Key directory, KeyTree.Directory listing) {
        tree.set(tree.get().loaded(directory, listing, loads.retained(directory)));
        closeGone(directory);
        Stream.concat(expanded.in(directory).stream(), selectedProperty().get().stream())
                .filter(child -> child.parent().equals(directory) && isDirectory(child))
                .filter(child -> !contents.withPlaceholders().contains(child))
                .forEach(this::ensureLoaded);
    }

    private void loaded(Key directory, DirectoryLoads.Loaded loaded) {
        contents.clearPlaceholder(directory);
        outdated.remove(directory);
        Lookup lookup = loaded.lookup();
        if (lookup.node().isPresent() && loaded.isTooMany()) {
            contents.placeholder(directory, new TreeRow.Nothing(directory, TreeRow.Reason.TOO_MANY));
        } else if (lookup.node().filter(DirectoryNode.class::isInstance).isPresent()) {
            show(directory, new KeyTree.Directory(lookup.revision(), loaded.children(), true));
            rereads.directoryLoaded(directory);
        } else {
            update(directory, lookup);
        }
        changedWithParent(directory);
    }

    private void notLoaded(Key directory, EtcdException failure) {
        contents.clearPlaceholder(directory);
        if (tree.get().directory(directory).isEmpty()) {
            contents.placeholder(directory, new TreeRow.Unreadable(directory, failureMessages.apply(failure)));
        }
        changedWithParent(directory);
    }

    private void changedWithParent(Key directory) {
        changed(Set.copyOf(List.of(directory, directory.parent())), Set.of());
    }

    private void update(Key key, Lookup lookup) {
        tree.set(lookup.node()
                .map(node -> tree.get().reread(TreeEntry.of(node), lookup.revision()))
                .orElseGet(() -> tree.get().missing(key, lookup.revision())));
    }

    private void reread(Key key, Lookup lookup) {
        KeyTree before = tree.get();
        update(key, lookup);
        if (!before.entry(key).equals(tree.get().entry(key))) {
            changed(Set.of(key.parent()), Set.of());
        }
    }

    private void changed(Set<Key> directories, Set<Key> keys) {
        updateFreshness();
        showLines();
        counts.update();
        List.copyOf(listeners).forEach(listener -> listener.changed(directories, keys));
    }

    private void updateFreshness() {
        outdated.retainAll(tree.get().loadedDirectories());
        if (outdated.isEmpty()) {
            freshness.set(Freshness.CURRENT);
        } else {
            boolean isLoading =
                    outdated.stream().anyMatch(path -> loads.progress(path).isPresent());
            freshness.set(isLoading ? Freshness.RELOADING : Freshness.OUTDATED);
        }
    }

    private void showLines() {
        lines.set(TreeLines.of(top, expanded.isOpen(top), directory -> contents.below(directory, marks), expanded::in));
    }
}
