package io.e3fx.app.keys.editor;

import io.e3fx.app.keys.editor.EditState.Input;
import io.e3fx.app.keys.editor.EditState.Theirs.Removal;
import io.e3fx.app.keys.live.Follower;
import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.live.Read;
import io.e3fx.app.keys.live.Reads;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.client.EtcdException;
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
import java.util.function.Consumer;

/** Gives the editor what the cluster has: the responses to its reads and the watch's events, in order. Confined to the FX thread. */
final class EditorReads implements Follower {
    private final EditorViewModel editor;
    private final LiveReads live;
    private final EditorViewModel.Directories directories;
    private final Reads shown;
    private final Reads directoryChecks;
    private final Reads underDrafts;

    EditorReads(EditorViewModel editor, LiveReads live, EditorViewModel.Directories directories) {
        this.editor = editor;
        this.live = live;
        this.directories = directories;
        shown = live.reads(Reads.Kind.SHOWN);
        directoryChecks = live.reads(Reads.Kind.SHOWN);
        underDrafts = live.reads(Reads.Kind.CURRENT);
    }

    @Override
    public boolean holdsCurrentKeys() {
        return true;
    }

    @Override
    public void changed(List<Event> events) {
        events.forEach(event -> editor.heldKeys().forEach(key -> apply(key, event)));
    }

    @Override
    public void reload(Cause cause) {
        if (cause == Cause.OTHER_SOURCE || cause == Cause.OTHER_REVISION) {
            shown.cancelAll();
            directoryChecks.cancelAll();
            editor.showOtherSource(live.source().isPast());
        } else if (cause == Cause.REFRESH || !editor.isPast()) {
            editor.reload();
        }
    }

    @Override
    public void recover() {
        editor.recover();
    }

    /** Reloads a directory, whose contents a narrowed watch does not cover, or a key that changes too fast for it. */
    @Override
    public void watchChanged(WatchUpdate update) {
        if (!(update instanceof WatchUpdate.Narrowed narrowed) || editor.isPast()) {
            return;
        }
        boolean isDropped = state().path()
                .filter(path -> narrowed.dropped().contains(KeyRange.of(path.key())))
                .isPresent();
        if (shownDirectory(state()).isPresent() || isDropped) {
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
        return live.current().revisions().isPresent();
    }

    private EditState state() {
        return editor.stateProperty().get();
    }

    private static Optional<TreePath> shownDirectory(EditState state) {
        return state.shown().filter(node -> !(node instanceof KeyRow)).map(KeyNode::path);
    }

    /** Reads what has become of the shown directory, if the tree no longer has it. */
    void checkShownDirectory() {
        shownDirectory(state())
                .filter(path -> directories.known(path).isEmpty() && !directories.isRequested(path))
                .ifPresent(lost -> directoryChecks.add(ofShown(lost, directoryChecks, Optional.of(Removal.DELETED))));
    }

    /** Reads the shown path. A directory is taken from the tree if possible, because a request would fetch its children. */
    void read(TreePath key) {
        directories
                .known(key)
                .ifPresentOrElse(
                        directory -> editor.handleShown(new Input.Read(directory)),
                        () -> shown.restart(ofShown(key, shown, Optional.empty())));
    }

    /**
     * Returns the read of a key or directory of the shown source.
     *
     * @param removal why it is missing, if it is
     */
    private Read<Lookup> ofShown(TreePath key, Reads queue, Optional<Removal> removal) {
        return lookUp(key, keys -> keys.lookUp(key, Listing.NONE), (read, revision, later) -> {
            Input input = read instanceof Input.NotFound && removal.isPresent()
                    ? new Input.ServerRemoved(key, revision, removal.get())
                    : read;
            if (editor.isPast()) {
                editor.handleShown(input);
            } else {
                show(key, input, later, queue);
            }
            shownDirectory(state()).ifPresent(directories::load);
        });
    }

    /** Reads the current version of a key that has a draft. */
    void readUnderDraft(TreePath key) {
        underDrafts.restart(
                lookUp(key, keys -> keyAt(keys, key), (input, _, later) -> show(key, input, later, underDrafts)));
    }

    /** Like {@link #readUnderDraft(TreePath)}, and then runs {@code then} once, also after a failure. */
    void readUnderDraft(TreePath key, Runnable then) {
        readCurrent(key, (input, _, later) -> {
            show(key, input, later, underDrafts);
            then.run();
        });
    }

    /** Reads the current key once, even if a directory has its name. Later events do not change the result. */
    void readOnce(TreePath key, Consumer<Input> done) {
        readCurrent(key, (input, _, _) -> done.accept(input));
    }

    private void readCurrent(TreePath key, Receiver receiver) {
        Reads own = live.reads(Reads.Kind.CURRENT);
        own.add(lookUp(key, keys -> keyAt(keys, key), (input, revision, later) -> {
            own.cancelAll();
            receiver.accept(input, revision, later);
        }));
    }

    /** Only a v2 member can lag, and only its listing has a revision. */
    private static Lookup keyAt(KeyAccess keys, TreePath key) throws EtcdException, InterruptedException {
        return keys.revisions().isPresent() ? new Lookup(keys.getAt(key), 0) : keys.lookUp(key, Listing.NONE);
    }

    private void show(TreePath key, Input input, List<Event> later, Reads queue) {
        if (!editor.isShown(key) && !queue.has(key.asOwnKey())) {
            // The read is not repeated, even if its member lags, because the key is read when it is shown.
            queue.cancel(key.asOwnKey());
        }
        editor.handle(key, input);
        later.forEach(event -> apply(key, event));
    }

    private interface Receiver {
        void accept(Input input, long revision, List<Event> later);
    }

    private static Read<Lookup> lookUp(TreePath key, Read.SimpleCall<Lookup> call, Receiver receiver) {
        return Read.ofLookup(
                key.asOwnKey(),
                call,
                response -> receiver.accept(input(key, response.value()), response.revision(), response.later()),
                failure -> receiver.accept(new Input.NotRead(key, failure.cause()), 0, failure.later()));
    }

    private static Input input(TreePath key, Lookup found) {
        return found.node()
                .<Input>map(node -> new Input.Read(node.withPath(key)))
                .orElseGet(() -> new Input.NotFound(key));
    }
}
