package io.e3fx.app.keys.editor;

import io.e3fx.app.keys.editor.EditState.Input;
import io.e3fx.app.keys.editor.EditState.Theirs.Removal;
import io.e3fx.app.session.EventOrder;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyAccess.Lookup;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.Markers;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Gives the editor what the cluster has: the responses to its reads and the watch's events, in order. Confined to the FX thread. */
final class EditorReads {
    private final EditorViewModel editor;
    private final KeyAccess live;
    private final Background background;
    private final EditorViewModel.Directories directories;
    private final EventOrder<Event> order = new EventOrder<>(0, event -> event);
    private KeyAccess displayed;
    private boolean isCheckingDirectory;

    EditorReads(
            EditorViewModel editor, KeyAccess live, Background background, EditorViewModel.Directories directories) {
        this.editor = editor;
        this.live = live;
        this.background = background;
        this.directories = directories;
        displayed = live;
    }

    /** Discards the reads of the previous source. */
    void setSource(KeySource source) {
        displayed = source.keys();
        order.skipTo(0);
    }

    /** Applies a watch update to the keys that the editor holds. */
    void accept(WatchUpdate update, Set<TreePath> keys) {
        switch (update) {
            case WatchUpdate.Changed(Event event) -> {
                var _ = order.add(event);
                List.copyOf(keys).forEach(key -> apply(key, event));
            }
            case WatchUpdate.Reload(long revision) -> {
                order.skipTo(revision);
                editor.reload();
            }
            case WatchUpdate.Narrowed narrowed -> reloadIfUnwatched(narrowed);
            case WatchUpdate.CatchingUp _, WatchUpdate.Live _, WatchUpdate.Stale _ -> {}
        }
    }

    /** Reloads a directory, whose contents a narrowed watch does not cover, or a key that changes too fast for it. */
    private void reloadIfUnwatched(WatchUpdate.Narrowed narrowed) {
        boolean isDropped = state().path()
                .filter(path -> narrowed.dropped().contains(KeyRange.of(path.key())))
                .isPresent();
        if (!editor.isPast() && (shownDirectory(state()).isPresent() || isDropped)) {
            editor.reload();
        }
    }

    private void apply(TreePath key, Event event) {
        if (!concerns(event, key)) {
            return;
        }
        if (event.isDelete()) {
            Removal how = event.isExpiry() ? Removal.EXPIRED : Removal.DELETED;
            editor.handle(key, new Input.ServerRemoved(key, event.revision(), how));
            return;
        }
        KeyNode node = event.storedNode();
        editor.handle(key, new Input.ServerChanged(isFlat() ? Markers.node(key, node.stored()) : node.withPath(key)));
    }

    /** Whether the event affects what the editor has for the path. A v3 directory follows the tree instead. */
    private boolean concerns(Event event, TreePath key) {
        TreePath changed = event.node().path();
        if (event.isDelete() && !(event.node() instanceof KeyRow)) {
            return key.isAtOrBelow(changed);
        }
        if (!key.bytes().equals(changed.bytes())) {
            return false;
        }
        return !isFlat()
                || key.isOwnKey()
                || shownDirectory(editor.edited(key).state()).isEmpty();
    }

    private boolean isFlat() {
        return live.revisions().isPresent();
    }

    private EditState state() {
        return editor.stateProperty().get();
    }

    private static Optional<TreePath> shownDirectory(EditState state) {
        return state.shown().filter(node -> !(node instanceof KeyRow)).map(KeyNode::path);
    }

    /** Reads what has become of the shown directory, if the tree no longer has it. */
    void checkShownDirectory() {
        Optional<TreePath> lost = shownDirectory(state())
                .filter(path -> directories.known(path).isEmpty() && !directories.isRequested(path));
        if (lost.isPresent() && !isCheckingDirectory) {
            isCheckingDirectory = true;
            readDisplayed(lost.get(), Optional.of(Removal.DELETED), () -> isCheckingDirectory = false);
        }
    }

    /** Reads the shown path. A directory is taken from the tree if possible, because a request would fetch its children. */
    void read(TreePath key) {
        directories
                .known(key)
                .ifPresentOrElse(
                        directory -> editor.handleShown(new Input.Read(directory)),
                        () -> readDisplayed(key, Optional.empty(), () -> {}));
    }

    /**
     * Reads a key or directory from the displayed source.
     *
     * @param removal why it is missing, if it is
     */
    private void readDisplayed(TreePath key, Optional<Removal> removal, Runnable ended) {
        KeyAccess from = displayed;
        EventOrder<Event>.Read changes = order.beginSingle(key);
        request(key, () -> from.lookUp(key, Listing.NONE), (read, revision) -> {
            changes.end();
            ended.run();
            // A gap in the watch, or another source, has started another read.
            if (changes.hasGap()) {
                return;
            }
            Input input = read instanceof Input.NotFound && removal.isPresent()
                    ? new Input.ServerRemoved(key, revision, removal.get())
                    : read;
            if (editor.isPast()) {
                editor.handleShown(input);
            } else {
                show(key, input, changes, revision);
            }
            shownDirectory(state()).ifPresent(directories::load);
        });
    }

    /** Reads the live version of a key that has a draft, and then runs {@code then}, also after a failure. */
    void readUnderDraft(TreePath key, Runnable then) {
        EventOrder<Event>.Read changes = order.beginSingle(key);
        readOnce(key, input -> {
            changes.end();
            if (changes.hasGap() && !(input instanceof Input.NotRead)) {
                readUnderDraft(key, then);
                return;
            }
            show(key, input, changes, 0);
            then.run();
        });
    }

    /** Reads the live key, even if a directory has its name. Later events do not change the result. */
    void readOnce(TreePath key, Consumer<Input> done) {
        request(key, () -> new Lookup(live.getAt(key), 0), (input, _) -> done.accept(input));
    }

    private void show(TreePath key, Input input, EventOrder<Event>.Read changes, long revision) {
        editor.handle(key, input);
        changes.after(revision).forEach(event -> apply(key, event));
        if (changes.isBehind(revision)) {
            background.mailbox().postAfter(EventOrder.RETRY_PAUSE, () -> {
                if (editor.isShown(key)) {
                    editor.reload();
                }
            });
        }
    }

    /** Passes on the result of a read, and its revision. */
    private void request(TreePath key, Retries.Call<Lookup> read, BiConsumer<Input, Long> done) {
        var _ = background.request(
                read,
                found -> done.accept(input(key, found), found.revision()),
                failure -> done.accept(new Input.NotRead(key, failure), 0L));
    }

    private static Input input(TreePath key, Lookup found) {
        return found.node()
                .<Input>map(node -> new Input.Read(node.withPath(key)))
                .orElseGet(() -> new Input.NotFound(key));
    }
}
