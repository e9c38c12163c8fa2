package io.e3fx.app.keys;

import io.e3fx.app.fx.Background;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.ReadResult;
import io.e3fx.app.session.WatchUpdate;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.util.Subscription;

/**
 * The key tree: reads a directory when it is opened, follows the watch, remembers what is open and chosen. Confined to
 * the FX thread.
 */
public final class KeyTreeViewModel {

    /** Told which directories have other children now and which keys in them have just changed. */
    public interface Listener {
        /** The children of these directories may be others now. */
        void changed(Set<Key> directories, Set<Key> keys);
    }

    /** How choosing a line changes what was chosen before. */
    public enum Choice {
        /** This line alone. */
        ONLY,
        /** This line too, or no longer. */
        TOGGLE,
        /** All from where the choice began to this line. */
        EXTEND
    }

    /** With more matches the directories that lead to them are not opened by themselves. */
    static final int MOST_OPENED_MATCHES = 1000;

    /** Rows that scroll out of sight within this time are not loaded. */
    private static final Duration PREVIEW_PAUSE = Duration.ofMillis(80);

    private final Key top;
    private final Function<Problem, String> sentences;
    private final TreeSource source;
    private final DirectoryLoads loads;
    private final Rereads rereads;
    private final RowPreviews previews;
    private final Filtering filtering;
    private final DirectoryContents contents;
    private final ReadOnlyObjectWrapper<KeyTree> tree;
    private final ReadOnlyObjectWrapper<TreeLines> lines = new ReadOnlyObjectWrapper<>(TreeLines.none());
    private final TreeSelection choosing = new TreeSelection();
    private final StringProperty filter = new SimpleStringProperty("");
    private final ExpandedDirectories expanded = new ExpandedDirectories();

    /** The directories that were loaded before the last gap in the watch, and not since. */
    private final Set<Key> outdated = new HashSet<>();

    private final ReadOnlyObjectWrapper<Freshness> freshness = new ReadOnlyObjectWrapper<>(Freshness.CURRENT);
    private final List<Listener> listeners = new ArrayList<>();

    /** A tree of all keys. */
    KeyTreeViewModel(KeyAccess access, Background background, Function<Problem, String> sentences) {
        this(Key.ROOT, true, access, background, sentences);
    }

    /**
     * A tree of which nothing is loaded yet.
     *
     * @param top the directory that it shows with all below
     * @param hasHiddenKeys whether listings and watches omit names that begin with an underscore
     * @param sentences says a problem in words
     */
    public KeyTreeViewModel(
            Key top,
            boolean hasHiddenKeys,
            KeyAccess access,
            Background background,
            Function<Problem, String> sentences) {
        tree = new ReadOnlyObjectWrapper<>(KeyTree.empty(hasHiddenKeys));
        this.top = top;
        this.sentences = sentences;
        source = new TreeSource(access);
        loads = new DirectoryLoads(source, background, _ -> showLines(), this::loaded);
        rereads = new Rereads(source, background, tree::get, this::reread, directory -> loads.later(Set.of(directory)));
        previews = new RowPreviews(
                source,
                background,
                load -> background.mailbox().postAfter(PREVIEW_PAUSE, load),
                directory -> reread(
                        directory.key(), new ReadResult.Found(directory.asDirectory(), directory.modRevision())));
        filtering = new Filtering(background, tree::get, this::filtered);
        contents = new DirectoryContents(top, tree::get, filtering, loads);
        filter.subscribe(filtering::set);
    }

    /** The directory that is shown with all below it. */
    public Key top() {
        return top;
    }

    /** What is loaded. */
    public ReadOnlyObjectProperty<KeyTree> treeProperty() {
        return tree.getReadOnlyProperty();
    }

    /** Whether what is loaded may lack changes that the watch did not deliver. */
    public ReadOnlyObjectProperty<Freshness> freshnessProperty() {
        return freshness.getReadOnlyProperty();
    }

    /** What is visible. */
    public ReadOnlyObjectProperty<TreeLines> linesProperty() {
        return lines.getReadOnlyProperty();
    }

    /** The path that is shown beside the tree: the one that was chosen last. */
    public ReadOnlyObjectProperty<Optional<Key>> selectedProperty() {
        return choosing.selectedProperty();
    }

    /** All that is chosen, and where the keyboard stands. */
    public ReadOnlyObjectProperty<Selection> selectionProperty() {
        return choosing.selectionProperty();
    }

    /** The chosen keys and directories that are there, sorted by path. */
    public List<Key> selectedKeys() {
        return tree.get().present(choosing.selectionProperty().get().keys());
    }

    /** Only lines whose name contains this are shown, with what leads to them; with a slash: whose path does. */
    public StringProperty filterProperty() {
        return filter;
    }

    /** The values and TTLs of the visible rows. */
    RowPreviews previews() {
        return previews;
    }

    /** What is looked for. */
    Filter filter() {
        return filtering.filter();
    }

    /** Calls the listener at each change until the subscription ends. */
    public Subscription subscribe(Listener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Whether there is a directory of this name, as far as is known. */
    public boolean isDirectory(Key path) {
        return path.equals(top)
                || tree.get().entry(path).map(TreeEntry::isDirectory).orElse(false);
    }

    /** The directory of this path as the tree knows it; absent when there is none, or it is not known yet. */
    public Optional<KeyNode> knownDirectory(Key path) {
        Optional<TreeEntry> entry = path.equals(top)
                ? tree.get().directory(path).map(_ -> TreeEntry.directory(path, 0))
                : tree.get().entry(path);
        return entry.filter(TreeEntry::isDirectory).map(TreeEntry::asDirectory);
    }

    /** Chooses a path. */
    public void select(Optional<Key> key) {
        choosing.select(key);
    }

    /** Chooses a visible line, or just stands on it when it is a remark. */
    public void choose(LineId id, Choice how) {
        choosing.choose(id, how, lines.get());
    }

    /** Chooses all in the directory in which the cursor stands. */
    public void chooseSiblings() {
        choosing.chooseSiblings(top, this::shown);
    }

    /** Chooses a path and opens all directories above it; what is hidden on the way is known from now on. */
    public void reveal(Key key) {
        List<Key> above = key.ancestors().stream()
                .filter(directory -> directory.isAtOrBelow(top))
                .toList();
        Stream.concat(above.stream(), Stream.of(key))
                .filter(tree.get()::isHidden)
                .forEach(rereads::know);
        above.forEach(this::open);
        select(Optional.of(key));
    }

    /** Whether the directory is open. */
    public boolean isOpen(Key directory) {
        return expanded.isOpen(directory);
    }

    /** The directories whose children are visible, parents first. */
    public List<Key> openDirectories() {
        List<Key> open = new ArrayList<>(expanded.isOpen(top) ? List.of(top) : List.of());
        for (int i = 0; i < open.size(); i++) {
            open.addAll(expanded.in(open.get(i)));
        }
        return open;
    }

    /** Whether the children of the directory are visible: it is open, or the filter has opened it. */
    boolean isShownOpen(Key directory) {
        return expanded.isShownOpen(directory);
    }

    /** Tries again what a remark says was not done. */
    void retry(TreeRow remark) {
        switch (remark) {
            case TreeRow.Unreadable unreadable -> reload(unreadable.path());
            case TreeRow.Nothing nothing when nothing.reason() == TreeRow.Reason.CANCELLED -> reload(nothing.path());
            case TreeRow.Nothing _, TreeRow.Loading _, TreeRow.Node _ -> {}
        }
    }

    /** Opens a directory; it is read if it was not before. */
    public void open(Key directory) {
        boolean isNew = expanded.open(directory);
        ensureLoaded(directory);
        if (isNew) {
            showLines();
        }
    }

    /** Opens all directories below this one, and itself, that were loaded. */
    public void openLoaded(Key directory) {
        open(directory);
        tree.get().loadedDirectories().stream()
                .filter(path -> path.isAtOrBelow(directory))
                .forEach(expanded::open);
        showLines();
    }

    /** Reads a directory if it was not read before, without opening it. */
    public void ensureLoaded(Key directory) {
        boolean isKnown = tree.get().directory(directory).isPresent()
                || loads.progress(directory).isPresent();
        if (!isKnown) {
            reload(directory);
        }
    }

    /** Closes a directory; it stays loaded and is kept up to date. */
    public void close(Key directory) {
        if (expanded.close(directory)) {
            choosing.closed(directory);
            showLines();
        }
    }

    /** Closes all directories below this one, and itself. */
    public void closeAll(Key directory) {
        close(directory);
        expanded.closeBelow(directory);
        showLines();
    }

    /** Gives up the reading of a directory; false if there was none. */
    public boolean cancel(Key directory) {
        if (!loads.cancel(directory)) {
            return false;
        }
        if (tree.get().directory(directory).isEmpty()) {
            contents.remark(directory, new TreeRow.Nothing(directory, TreeRow.Reason.CANCELLED));
        }
        changed(Set.of(directory), Set.of());
        return true;
    }

    /** Cancels all directory reads, because the tree is being discarded. */
    public void cancelAll() {
        loads.cancelAll();
    }

    /** Reads one directory again. */
    public void reload(Key directory) {
        contents.forgetRemark(directory);
        loads.soon(directory);
        changed(Set.of(directory), Set.of());
    }

    /** Reads the visible leases again, because a new leader restarts their TTLs. */
    public void leaderChanged() {
        previews.invalidateLeases();
    }

    /** Reads everything again that is loaded. */
    public void reloadAll() {
        Set<Key> directories = new HashSet<>(contents.remarked());
        directories.addAll(tree.get().loadedDirectories());
        directories.add(top);
        contents.forgetRemarks();
        previews.invalidateAll();
        loads.later(directories);
        changed(directories, Set.of());
    }

    /** Reloads everything from these keys, and reads from them from now on. */
    public void readFrom(KeyAccess keys) {
        source.set(keys);
        loads.restart();
        reloadAfterGap();
    }

    private void reloadAfterGap() {
        tree.set(tree.get().afterGap());
        outdated.addAll(tree.get().loadedDirectories());
        reloadAll();
    }

    /** Lets time pass: what may have changed without an event is read again. To be called about once a second. */
    public void tick(Instant now) {
        rereads.tick(now);
        previews.tick(now);
    }

    /** Takes what the watch told, in order; all events change the screen at once. */
    public void accept(List<WatchUpdate> updates) {
        List<Event> events = new ArrayList<>();
        for (WatchUpdate update : updates) {
            switch (update) {
                case WatchUpdate.Changed changed -> events.add(changed.event());
                case WatchUpdate.Reload _ -> {
                    events.clear();
                    loads.overtake();
                    reloadAfterGap();
                }
                case WatchUpdate.Live _ -> {
                    loads.later(Set.copyOf(outdated));
                    updateFreshness();
                }
                case WatchUpdate.CatchingUp _, WatchUpdate.Stale _ -> {}
            }
        }
        if (!events.isEmpty()) {
            KeyTree.Step step = tree.get().apply(events);
            tree.set(step.tree());
            step.directories().forEach(this::closeGone);
            changed(step.directories(), step.keys());
            if (tree.get().directory(top).isEmpty() && !contents.remarked().contains(top)) {
                ensureLoaded(top);
            }
        }
    }

    /**
     * Takes a change that no watch of the root tells: of something hidden, or a refresh. It says nothing of the changes
     * before it, which may be under way still.
     */
    public void acceptSilent(Event event) {
        TreeEntry entry = TreeEntry.of(event.node());
        previews.noteTtl(event.node());
        if (event.action().isRemoval()) {
            tree.set(tree.get().missing(entry.key(), entry.modRevision()));
        } else {
            tree.set(tree.get().reread(entry, entry.modRevision()));
            if (tree.get().isHidden(entry.key())) {
                rereads.know(entry.key());
            }
        }
        closeGone(entry.key().parent());
        changed(Set.of(entry.key().parent()), Set.of(entry.key()));
    }

    /** The children of a directory that are shown. */
    Optional<Children> shown(Key directory) {
        return contents.shown(directory);
    }

    private void closeGone(Key directory) {
        if (!directory.isAtOrBelow(top)) {
            return;
        }
        expanded.closeGone(
                directory,
                tree.get().directory(directory).map(KeyTree.Directory::children).orElse(Children.none()),
                tree.get()::isHidden);
    }

    private void loaded(Key directory, DirectoryLoads.Loaded loaded) {
        contents.forgetRemark(directory);
        if (!(loaded.result() instanceof ReadResult.Failed)) {
            outdated.remove(directory);
        }
        switch (loaded.result()) {
            case ReadResult.Found _
            when loaded.isTooMany() ->
                contents.remark(directory, new TreeRow.Nothing(directory, TreeRow.Reason.TOO_MANY));
            case ReadResult.Found found
            when found.node().isDirectory() -> {
                tree.set(tree.get().loaded(directory, loaded.children(), found.etcdIndex()));
                closeGone(directory);
                rereads.directoryLoaded(directory);
            }
            case ReadResult.Found found -> tree.set(tree.get().reread(TreeEntry.of(found.node()), found.etcdIndex()));
            case ReadResult.Missing missing -> tree.set(tree.get().missing(directory, missing.etcdIndex()));
            case ReadResult.Failed failed -> {
                if (tree.get().directory(directory).isEmpty()) {
                    contents.remark(directory, new TreeRow.Unreadable(directory, sentences.apply(failed.problem())));
                }
            }
        }
        Set<Key> touched = new HashSet<>(Set.of(directory));
        touched.add(directory.parent());
        changed(touched, Set.of());
    }

    private void reread(Key key, ReadResult result) {
        KeyTree before = tree.get();
        switch (result) {
            case ReadResult.Found found -> tree.set(before.reread(TreeEntry.of(found.node()), found.etcdIndex()));
            case ReadResult.Missing missing -> tree.set(before.missing(key, missing.etcdIndex()));
            case ReadResult.Failed _ -> {}
        }
        if (!before.entry(key).equals(tree.get().entry(key))) {
            changed(Set.of(key.parent()), Set.of());
        }
    }

    private void filtered() {
        expanded.openForFilter(filtering
                .result()
                .map(Filtering.Result::left)
                .filter(left -> left.matches() <= MOST_OPENED_MATCHES)
                .map(Filter.Left::leading)
                .orElse(Set.of()));
        showLines();
    }

    private void changed(Set<Key> directories, Set<Key> keys) {
        updateFreshness();
        filtering.treeChanged();
        showLines();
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
        lines.set(TreeLines.of(tree.get(), top, expanded.isOpen(top), contents::below, expanded::in));
    }
}
