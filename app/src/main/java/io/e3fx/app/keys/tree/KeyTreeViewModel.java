package io.e3fx.app.keys.tree;

import io.e3fx.app.keys.live.Follower;
import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.page.Freshness;
import io.e3fx.app.page.ShownTree;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/**
 * Provides the visible lines of the key tree, and updates them when directories are loaded, changed, expanded or
 * collapsed. Confined to the FX thread.
 */
public final class KeyTreeViewModel implements ShownTree {

    /** Is notified when a key changes, or when the children of a directory change. */
    public interface Listener {
        /** Called with the directories whose children may have changed, and the keys that were added or updated. */
        void changed(Set<TreePath> directories, Set<TreePath> keys);
    }

    /**
     * The delay before the previews of visible rows are loaded. Rows that scroll out of view within this time are
     * skipped.
     */
    private static final Duration PREVIEW_PAUSE = Duration.ofMillis(80);

    /** An only child with more keys stays closed, because its listing could be long and the user has not asked for it. */
    private static final int MAX_UNASKED_KEYS = 1000;

    private final TreePath top;
    private final ReadOnlyObjectWrapper<TreePath> viewTop;

    private final LiveReads live;
    private final DirectoryCounts counts;
    private final TreeLoader loader;
    private final RowPreviews previews;
    private final RowPoll poll;
    private final Descendants descendants;

    private final ReadOnlyObjectWrapper<KeyTree> tree;
    private final ReadOnlyObjectWrapper<TreeLines> lines = new ReadOnlyObjectWrapper<>(TreeLines.none());
    private final ReadOnlyObjectWrapper<Instant> lastTick = new ReadOnlyObjectWrapper<>(Instant.MIN);
    private final TreeSelection selection;

    private final ExpandedDirectories expanded = new ExpandedDirectories();

    private final List<Listener> listeners = new ArrayList<>();
    private final List<ValueListener> valueListeners = new ArrayList<>();
    private final ReadOnlyObjectWrapper<List<TreePath>> visiblyExpanded = new ReadOnlyObjectWrapper<>(List.of());

    /** The directories that the user has expanded, until their listing shows whether they have only one child. */
    private final Set<TreePath> descending = new HashSet<>();

    private boolean isCovered;

    private boolean isHidden;

    private ChangeMarks marks = new ChangeMarks(0);

    /**
     * Creates a tree with nothing loaded.
     *
     * @param top the start directory
     * @param hiddenPrefix if present, listings and watches omit the names that begin with it
     */
    public KeyTreeViewModel(
            TreePath top,
            Optional<Bytes> hiddenPrefix,
            LiveReads live,
            Function<EtcdException, String> failureMessages) {
        tree = new ReadOnlyObjectWrapper<>(KeyTree.empty(hiddenPrefix));
        this.top = top;
        viewTop = new ReadOnlyObjectWrapper<>(top);

        this.live = live;
        descendants = new Descendants(live, tree.get().placement(), failureMessages, this::descendantsChanged);
        selection = new TreeSelection(
                viewTop::get,
                live.current().revisions().isPresent(),
                tree::get,
                descendants,
                lines::get,
                () -> isCovered);
        tree.subscribe(selection::treeChanged);
        valueListeners.add(new ValueListener(selection::accept, () -> {}));
        loader = new TreeLoader(
                top,
                viewTop::get,
                tree,
                live,
                failureMessages,
                this::listed,
                directories -> changed(directories, Set.of()));
        previews = new RowPreviews(
                live, load -> live.background().mailbox().postAfter(PREVIEW_PAUSE, load), this::markerFound);
        poll = new RowPoll(live, tree::get, loader);
        counts = new DirectoryCounts(top, live, this::currentTree, previews, loader::lacksFirstRows);
        var _ = live.follow(new Updates());
    }

    private void markerFound(TreeEntry marker) {
        descendants.removeMarker(marker);
        if (tree.get().entry(marker.key()).filter(row -> !row.isDirectory()).isPresent()
                && !marker.key().isOwnKey()) {
            // The preview is that of the row's current version, however old the marker is.
            loader.reread(Map.of(marker.key(), Optional.of(marker)), Long.MAX_VALUE, List.of());
        }
    }

    private void descendantsChanged(Children before) {
        selection.descendantsChanged(before);
        List.copyOf(listeners).forEach(listener -> listener.changed(Set.of(), Set.of()));
    }

    @Override
    public TreePath top() {
        return top;
    }

    @Override
    public ReadOnlyObjectProperty<TreePath> viewTopProperty() {
        return viewTop.getReadOnlyProperty();
    }

    /**
     * Puts a directory in the first line, or {@link #top} to show everything. Rows that the tree no longer has are
     * deselected. A directory outside the start directory is ignored.
     */
    public void showOnly(TreePath directory) {
        if (directory.equals(viewTop.get()) || !directory.isAtOrBelow(top)) {
            return;
        }
        viewTop.set(directory);
        openAncestors(directory);
        open(directory);
        showLines();
        display(shownProperty().get().filter(this::isInView).orElse(directory));
    }

    private boolean isInView(TreePath path) {
        return path.isAtOrBelow(viewTop.get());
    }

    public ReadOnlyObjectProperty<KeyTree> treeProperty() {
        return tree.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<TreeLines> linesProperty() {
        return lines.getReadOnlyProperty();
    }

    @Override
    public ReadOnlyObjectProperty<Optional<TreePath>> shownProperty() {
        return selection.shownProperty();
    }

    @Override
    public ReadOnlyObjectProperty<Optional<TreePath>> selectedProperty() {
        return selection.selectedProperty();
    }

    /** The whole selection and the keyboard cursor. */
    public ReadOnlyObjectProperty<Selection> selectionProperty() {
        return selection.selectionProperty();
    }

    /** Returns the selected paths that a command acts on; see {@link TreeSelection#targets}. */
    @Override
    public List<TreePath> selectedKeys() {
        return selection.targets();
    }

    public TreeSelection selection() {
        return selection;
    }

    public TreeLoader loader() {
        return loader;
    }

    Descendants descendants() {
        return descendants;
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

    @Override
    public boolean isDirectory(TreePath path) {
        return path.equals(top) || entry(path).map(TreeEntry::isDirectory).orElseGet(() -> path.equals(viewTop.get()));
    }

    /** The directory at this path; absent if it does not exist or is not known yet. */
    public Optional<KeyNode> knownDirectory(TreePath path) {
        if (!tree.get().isDirectory(path)) {
            return Optional.empty();
        }
        return Optional.of(
                tree.get().entry(path).orElse(TreeEntry.directory(path, 0)).asDirectory());
    }

    private Optional<TreeEntry> entry(TreePath path) {
        return tree.get().entry(path).or(() -> selection.found(path));
    }

    public void select(Optional<TreePath> key) {
        selection.select(key);
    }

    /**
     * Selects a path and expands its ancestors. Hidden v2 entries along the path are polled from now on, because the
     * watch does not report them.
     */
    @Override
    public void reveal(TreePath key) {
        if (key.isAtOrBelow(top) && !isInView(key)) {
            // A directory that has no line would be selected invisibly.
            display(key);
            return;
        }
        openAncestors(key);
        select(Optional.of(key));
    }

    @Override
    public void display(TreePath path) {
        openAncestors(path);
        selection.display(path);
    }

    /** Sets whether search results replace the tree. When they close, the tree takes over the shown result. */
    public void setCovered(boolean isCovered) {
        if (!isCovered) {
            selection.shownResult().ifPresent(this::reveal);
        }
        this.isCovered = isCovered;
        selection.publish();
    }

    private void openAncestors(TreePath key) {
        List<TreePath> above = key.ancestors().stream()
                .filter(directory -> directory.isAtOrBelow(top))
                .toList();
        Stream.concat(above.stream(), Stream.of(key))
                .filter(tree.get()::isHidden)
                .forEach(loader.rereads()::track);
        above.forEach(this::open);
    }

    public boolean isOpen(TreePath directory) {
        return expanded.isExpanded(directory);
    }

    /** Expands a directory, loading it if necessary. */
    public void open(TreePath directory) {
        boolean isNew = expanded.expand(directory);
        loader.ensureLoaded(directory);
        if (isNew) {
            showLines();
            refreshVisible();
        }
    }

    /** Expands a directory for the user, and then its child if that is a small directory without siblings. */
    public void expand(TreePath directory) {
        boolean isLarge = counts.of(TreeEntry.directory(directory, 0))
                .filter(count -> count.keys() > MAX_UNASKED_KEYS)
                .isPresent();
        if (!isLarge) {
            descending.add(directory);
        }
        open(directory);
        descend(directory);
    }

    private void descend(TreePath directory) {
        Optional<Children> listed = tree.get().directory(directory).map(KeyTree.Directory::children);
        if (listed.isEmpty() || !descending.remove(directory)) {
            return;
        }
        if (isOpen(directory) && listed.get().size() == 1 && listed.get().directoryCount() == 1) {
            expand(listed.get().get(0).key());
        }
    }

    /** The expanded directories that have a line, up to {@link Browsing#MAX_EXPANDED}. */
    public ReadOnlyObjectProperty<List<TreePath>> expandedProperty() {
        return visiblyExpanded.getReadOnlyProperty();
    }

    /** Expands the directories of an earlier run. Each is read once its parent's listing has shown that it exists. */
    public void restoreExpanded(List<TreePath> directories) {
        directories.stream().filter(path -> path.isAtOrBelow(top)).forEach(expanded::expand);
        tree.get().loadedDirectories().forEach(this::listed);
        showLines();
    }

    /** See {@link Children#sharedPrefix}. */
    public int sharedPrefix(TreeEntry entry) {
        return tree.get()
                .listed(entry.key().parent())
                .map(parent -> parent.children().sharedPrefix(entry))
                .orElse(0);
    }

    public LiveReads live() {
        return live;
    }

    /** Passes the watch's events to the listener before the tree changes, and calls {@code reset} if values may differ at equal revisions. */
    Subscription onEvents(Consumer<List<Event>> listener, Runnable reset) {
        ValueListener added = new ValueListener(listener, reset);
        valueListeners.add(added);
        return () -> valueListeners.remove(added);
    }

    private record ValueListener(Consumer<List<Event>> events, Runnable reset) {}

    /** Expands the directory and all its loaded descendants. */
    public void openLoaded(TreePath directory) {
        open(directory);
        tree.get().loadedDirectories().stream()
                .filter(path -> path.isAtOrBelow(directory))
                .forEach(expanded::expand);
        showLines();
    }

    /** Collapses a directory, which stays loaded and up to date. */
    public void close(TreePath directory) {
        if (expanded.collapse(directory)) {
            selection.closed(directory);
            showLines();
        }
    }

    /** Collapses the directory and all its descendants. */
    public void closeAll(TreePath directory) {
        close(directory);
        expanded.collapseDescendants(directory);
        showLines();
    }

    /** Reloads the TTLs of the visible rows, because a new leader restarts the TTL of every lease. */
    public void leaderChanged() {
        previews.invalidateLeases();
    }

    public void reloadAll() {
        poll.cancel();

        previews.invalidateAll();
        valueListeners.forEach(listener -> listener.reset().run());
        counts.invalidateAll();
        loader.reloadAll();
        descendants.reload();
    }

    /** The changes since the displayed revision; empty unless a past revision is displayed. */
    public ChangeMarks marks() {
        return marks;
    }

    public void showMarks(ChangeMarks next) {
        marks = next;
        changed(tree.get().loadedDirectories(), Set.of());
    }

    /** Changes with each tick, so that a view can count down TTLs without a timer of its own. */
    public ReadOnlyObjectProperty<Instant> lastTickProperty() {
        return lastTick.getReadOnlyProperty();
    }

    /** Sets whether the page is hidden. The rows of a hidden page are not polled. */
    public void setHidden(boolean isNowHidden) {
        isHidden = isNowHidden;
        previews.setHidden(isNowHidden);
        refreshVisible();
    }

    /** Reads the visible rows again, if the watch does not keep them current. */
    public void refreshVisible() {
        if (live.isNarrowed() && !isHidden) {
            List<TreeEntry> rows = previews.visible();
            Stream<TreePath> shown = Stream.concat(
                    Stream.concat(Stream.of(top, viewTop.get()).distinct(), shownProperty().get().stream()),
                    rows.stream().map(TreeEntry::key).filter(this::isOpen));
            poll.start(shown.toList(), rows);
            loader.loadUnlessStopped(top);
        }
    }

    /** Returns the tree for uses that rely on all of its listings, which a narrowed watch does not maintain. */
    private KeyTree currentTree() {
        return live.isNarrowed() ? KeyTree.empty(Optional.empty()) : tree.get();
    }

    /** The loaded directories, or none if they may be outdated. */
    public KeyTree upToDateTree() {
        boolean isUpToDate = loader.freshnessProperty().get() == Freshness.CURRENT;
        return isUpToDate ? currentTree() : KeyTree.empty(Optional.empty());
    }

    private void apply(List<Event> events) {
        List<KeyTree.Change> changes = tree.get().placement().changes(events);
        events.forEach(counts::accept);
        valueListeners.forEach(listener -> listener.events().accept(events));
        KeyTree.Step step = loader.apply(changes);
        descendants.accept(changes);
        step.directories().forEach(this::listed);
        changed(step.directories(), step.keys());
        // These have no row that could report that they have appeared.
        Stream.concat(Stream.of(top, viewTop.get()), shownProperty().get().stream())
                .filter(path ->
                        path.equals(top) || tree.get().listed(path.parent()).isEmpty())
                .filter(path -> changes.stream().anyMatch(change -> fills(change, path)))
                .forEach(loader::loadUnlessStopped);
    }

    private boolean fills(KeyTree.Change change, TreePath directory) {
        boolean isBelow = !change.key().equals(directory) || directory.equals(top);
        return !change.isRemoval() && isBelow && change.key().isAtOrBelow(directory);
    }

    /** Has the visible directories counted again, as if a key had been created in each of them. */
    private void outdateCounts(long revision) {
        Stream.concat(
                        Stream.of(top),
                        previews.visible().stream()
                                .filter(TreeEntry::isDirectory)
                                .map(TreeEntry::key))
                .forEach(directory -> counts.accept(Event.create(new DirectoryNode(directory, revision))));
    }

    private void closeGone(TreePath directory) {
        boolean isPartial =
                tree.get().listed(directory).filter(rows -> !rows.isComplete()).isPresent();
        // In the past, a directory stays expanded even at revisions where it is missing.
        if (live.source().isPast() || isPartial || !directory.isAtOrBelow(top)) {
            return;
        }
        expanded.collapseMissing(
                directory,
                tree.get().directory(directory).map(KeyTree.Directory::children).orElse(Children.none()),
                child -> tree.get().isHidden(child) || viewTop.get().isAtOrBelow(child));
    }

    /** Collapses the subdirectories that have vanished, and loads those that are expanded or shown. */
    private void listed(TreePath directory) {
        closeGone(directory);
        Stream.concat(expanded.expandedChildren(directory).stream(), shownProperty().get().stream())
                .filter(child -> child.parent().equals(directory) && tree.get().isDirectory(child))
                .forEach(loader::loadUnlessStopped);
        descend(directory);
    }

    private void changed(Set<TreePath> directories, Set<TreePath> keys) {

        loader.updateFreshness();
        showLines();
        counts.update();
        List.copyOf(listeners).forEach(listener -> listener.changed(directories, keys));
    }

    private void showLines() {
        List<TreePath> open = expanded.below(top, Browsing.MAX_EXPANDED);
        if (!open.equals(visiblyExpanded.get())) {
            visiblyExpanded.set(open);
        }
        lines.set(TreeLines.of(
                viewTop.get(),
                expanded.isExpanded(viewTop.get()),
                directory -> loader.contents(directory, marks),
                expanded::expandedChildren));
    }

    private final class Updates implements Follower {
        @Override
        public void changed(List<Event> events) {
            apply(events);
        }

        @Override
        public void reload(Cause cause) {
            if (cause == Cause.OTHER_REVISION) {
                startOver();
                return;
            }
            if (cause != Cause.REFRESH) {
                loader.markOutdated();
            }
            reloadAll();
        }

        /** Discards all rows, so that two revisions are never shown together. */
        private void startOver() {
            Set<TreePath> forgotten = tree.get().loadedDirectories();
            loader.clear();
            counts.clear();
            descendants.clear();
            reloadAll();
            KeyTreeViewModel.this.changed(forgotten, Set.of());
        }

        @Override
        public void recover() {
            loader.retryFailed();
            descendants.retryFailed();
        }

        @Override
        public void watchChanged(WatchUpdate update) {
            if (update instanceof WatchUpdate.Live) {
                loader.reloadOutdated();
            } else if (update instanceof WatchUpdate.Narrowed narrowed && live.isNarrowed()) {
                outdateCounts(narrowed.etcdIndex());
                refreshVisible();
            }
        }

        @Override
        public void written(Event write, List<Event> later) {
            Placement placement = tree.get().placement();
            KeyTree.Change change = placement.change(write);
            TreePath key = change.key();
            previews.noteTtl(write.node());
            counts.accept(write);
            descendants.accept(Stream.concat(Stream.of(change), placement.changes(later).stream())
                    .toList());
            loader.reread(
                    Map.of(key, Optional.of(change.entry()).filter(_ -> !write.isDelete())), write.revision(), later);
            if (!write.isDelete() && tree.get().isHidden(key)) {
                loader.rereads().track(key);
            }
            KeyTreeViewModel.this.changed(Set.of(key.parent()), Set.of(key));
        }

        /** Refreshes the entries that may have changed without an event. */
        @Override
        public void tick(Instant now) {
            if (!isHidden) {
                loader.rereads().tick(now);
                descendants.readOverdue(now, previews::visible);
                previews.tick();
            }
            loader.tick();
            counts.update();
            lastTick.set(now);
        }
    }
}
