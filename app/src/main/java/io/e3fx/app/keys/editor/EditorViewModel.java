package io.e3fx.app.keys.editor;

import io.e3fx.app.format.EncodedText;
import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.drafts.DraftLimits;
import io.e3fx.app.keys.drafts.UnfinishedMerge;
import io.e3fx.app.keys.editor.EditState.Input;
import io.e3fx.app.keys.editor.EditState.Theirs.Removal;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.v2.ConflictText;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Reads the selected key and saves it by compare-and-swap on the mod revision that was read. Retains the state of open
 * keys and drafts while another key is selected. Confined to the FX thread.
 */
public final class EditorViewModel {

    private static final Duration MIN_TTL = Duration.ofSeconds(1);

    private final KeyAccess access;
    private final Background background;
    private final InstantSource clock;
    private final Function<TreePath, Optional<KeyNode>> knownDirectory;
    private final ReadOnlyObjectWrapper<EditState> state = new ReadOnlyObjectWrapper<>(EditState.initial());
    private final Map<TreePath, EditState> retained = new HashMap<>();

    /** The unfinished merges. Only keys that have a draft have an entry. */
    private final Map<TreePath, UnfinishedMerge> merges = new HashMap<>();

    private final ReadOnlyObjectWrapper<Map<TreePath, Draft>> drafts = new ReadOnlyObjectWrapper<>(Map.of());
    private final ReadOnlyObjectWrapper<Set<TreePath>> draftKeys = new ReadOnlyObjectWrapper<>(Set.of());

    /**
     * The keys whose draft was loaded from disk or taken from another page. Before such a draft is saved, both the mod
     * revision and the value on the server are checked. The cluster may since have been restored from a snapshot, so
     * the same revision may now hold a different value.
     */
    private final Set<TreePath> restoredKeys = new HashSet<>();

    /** The keys whose draft comes from a merge that the user has reviewed. */
    private final Set<TreePath> mergedKeys = new HashSet<>();

    /** The saves of such drafts that are in flight. */
    private final Map<TreePath, MergedSave> mergedSaves = new HashMap<>();

    private Set<TreePath> open = Set.of();
    private KeySource source;
    private boolean isSavingBlocked;
    private Runnable typingFinisher = () -> {};
    private Charset charset = StandardCharsets.UTF_8;
    private Predicate<TreePath> hasDraftInOtherPage = _ -> false;
    private Listener listener = new Listener() {};

    /** The key that the user has asked to edit before it was read. */
    private Optional<TreePath> editsOnceRead = Optional.empty();

    /** The draft that was discarded last, until it is restored or the user edits its key again. */
    private Optional<Draft> discarded = Optional.empty();

    /** Reviews and reports what the editor does. */
    public interface Listener {
        /** Runs {@code save} if the value may be written. {@code before} is empty if the key is recreated. */
        default void review(TreePath key, Bytes before, Bytes after, Runnable save) {
            save.run();
        }

        default void saved(TreePath key, long modRevision) {}

        /** Called instead of {@link #saved} if the save merged newer changes. */
        default void savedAfterMerging(TreePath key, long modRevision) {}

        default void discarded(TreePath key, Runnable undo) {}
    }

    /**
     * Creates an editor with no selection. This editor reads directories from the server instead of from a loaded tree.
     */
    EditorViewModel(KeyAccess access, Background background, InstantSource clock) {
        this(access, background, clock, _ -> Optional.empty());
    }

    /**
     * Creates an editor with no selection.
     *
     * @param knownDirectory looks up an already loaded directory, without a request
     */
    public EditorViewModel(
            KeyAccess access,
            Background background,
            InstantSource clock,
            Function<TreePath, Optional<KeyNode>> knownDirectory) {
        this.access = access;
        this.source = new KeySource.Live(access);
        this.background = background;
        this.clock = clock;
        this.knownDirectory = knownDirectory;
        state.subscribe(_ -> publishDrafts());
    }

    public void setListener(Listener listener) {
        this.listener = listener;
    }

    ReadOnlyObjectProperty<Map<TreePath, Draft>> draftsProperty() {
        return drafts.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<Set<TreePath>> draftKeysProperty() {
        return draftKeys.getReadOnlyProperty();
    }

    /**
     * Sets the predicate that tells whether another page of the same cluster has a draft of a key. This editor does not
     * let the user edit such a key.
     */
    void setOtherDraftCheck(Predicate<TreePath> otherDraftCheck) {
        hasDraftInOtherPage = otherDraftCheck;
    }

    /** Restores earlier drafts. If this editor already has a draft of the same key, it keeps that newer draft. */
    void restore(Collection<Draft> before) {
        for (Draft draft : before) {
            TreePath key = draft.key();
            restoredKeys.add(key);
            EditState restored = new EditState.Editing(
                    draft.base(), draft.text(), new EditState.Theirs.Same(), new EditState.Note.None());
            if (isShown(key)) {
                if (!isDraft(state.get())) {
                    draft.merge().ifPresent(merge -> merges.put(key, merge));
                    state.set(restored);
                    read(key, true);
                }
            } else if (retainedDraft(key).isEmpty()) {
                draft.merge().ifPresent(merge -> merges.put(key, merge));
                retained.put(key, restored);
            }
        }
        publishDrafts();
    }

    private Optional<Bytes> retainedDraft(TreePath key) {
        return Optional.ofNullable(retained.get(key)).flatMap(EditState::typed);
    }

    /** Whether a past revision is shown. While one is shown, drafts are retained and still receive watch events. */
    boolean isPast() {
        return source.isPast();
    }

    /** Whether the editor shows this key at the current revision, rather than another key or a past revision. */
    private boolean isShown(TreePath key) {
        return !isPast() && state.get().path().filter(key::equals).isPresent();
    }

    private void publishDrafts() {
        Map<TreePath, Draft> now = new HashMap<>();
        retained.values().forEach(retainedState -> collectDraft(now, retainedState));
        if (isDraft(state.get())) {
            collectDraft(now, state.get());
        }
        merges.keySet().retainAll(now.keySet());
        mergedKeys.retainAll(now.keySet());
        drafts.set(Map.copyOf(now));
        if (!now.keySet().equals(draftKeys.get())) {
            draftKeys.set(Set.copyOf(now.keySet()));
        }
    }

    private void collectDraft(Map<TreePath, Draft> noted, EditState state) {
        state.typed()
                .flatMap(text ->
                        state.edited().map(base -> new Draft(base, text, Optional.ofNullable(merges.get(base.path())))))
                .ifPresent(draft -> noted.put(draft.key(), draft));
    }

    /** The key's unfinished merge, if any. */
    Optional<UnfinishedMerge> merge(TreePath key) {
        return Optional.ofNullable(merges.get(key));
    }

    /** Stores the merge's progress with the key's draft, or clears it if {@code merge} is empty. */
    void storeMerge(TreePath key, Optional<UnfinishedMerge> merge) {
        if (!merge.equals(merge(key))) {
            merges.remove(key);
            merge.ifPresent(stored -> merges.put(key, stored));
            publishDrafts();
        }
    }

    public ReadOnlyObjectProperty<EditState> stateProperty() {
        return state.getReadOnlyProperty();
    }

    public Set<TreePath> draftKeys() {
        return draftKeys.get();
    }

    /** Shows another key. The previous key's draft is retained until that key is selected again. */
    public void select(Optional<TreePath> key) {
        if (key.equals(state.get().path())) {
            return;
        }
        retainShown();
        show(key);
    }

    private void retainShown() {
        finishTyping();
        EditState left = state.get();
        left.path()
                .filter(this::isShown)
                .ifPresent(path -> stateToRetain(path, left).ifPresent(stored -> retained.put(path, stored)));
    }

    private void show(Optional<TreePath> key) {
        editsOnceRead = Optional.empty();
        Optional<EditState> back = key.filter(_ -> !isPast()).map(retained::remove);
        state.set(back.orElseGet(() -> EditState.initial().next(new Input.Selected(key))));
        reload();
    }

    /**
     * Sets the keys that are open in tabs. Their values are cached and shown immediately when they are selected again.
     */
    public void keepOpen(Collection<TreePath> paths) {
        open = Set.copyOf(paths);
        retained.entrySet()
                .removeIf(
                        entry -> stateToRetain(entry.getKey(), entry.getValue()).isEmpty());
    }

    /**
     * Returns the state to retain while another key is shown. A draft is always retained. An unedited value is retained
     * only if its key is open in a tab.
     */
    private Optional<EditState> stateToRetain(TreePath key, EditState left) {
        if (isDraft(left)) {
            return Optional.of(left);
        }
        return left.shown().filter(_ -> open.contains(key)).map(EditState.Viewing::new);
    }

    private static boolean isDraft(EditState state) {
        return state.typed().isPresent() && !(state instanceof EditState.Editing editing && !editing.isChanged());
    }

    /**
     * Switches the source of the displayed values, for example to a past revision. Drafts are not affected: they are
     * always checked against the live cluster and saved there.
     */
    public void readFrom(KeySource keys) {
        retainShown();
        retained.values().removeIf(retainedState -> !isDraft(retainedState));
        source = keys;
        show(state.get().path());
    }

    public void reload() {
        state.get().path().ifPresent(key -> read(key, !isPast() && draftKeys().contains(key)));
    }

    /** Starts editing the displayed key, unless another page has a draft of it or the draft limit has been reached. */
    public void edit() {
        if (isPast()) {
            return;
        }
        if (state.get() instanceof EditState.Loading(TreePath key)) {
            editsOnceRead = Optional.of(key);
            return;
        }
        if (hasDraftInOtherPage()) {
            handleShown(new Input.Hold(EditState.ViewNote.DRAFT_ELSEWHERE));
        } else if (DraftLimits.DEFAULTS.hasCapacity(drafts.get().values())) {
            handleShown(new Input.Begin());
        } else {
            handleShown(new Input.Hold(EditState.ViewNote.TOO_MANY_DRAFTS));
        }
    }

    /**
     * Updates the draft with the typed value. The edit is rejected if this editor has no draft of the key yet, but
     * another page has one.
     */
    public void type(Bytes draft) {
        discarded = discarded.filter(gone -> !isShown(gone.key()));
        boolean hasShownDraft = draftKeys().stream().anyMatch(this::isShown);
        handleShown(
                hasDraftInOtherPage() && !hasShownDraft
                        ? new Input.Hold(EditState.ViewNote.DRAFT_ELSEWHERE)
                        : new Input.Typed(draft));
    }

    private boolean hasDraftInOtherPage() {
        return state.get().path().filter(hasDraftInOtherPage).isPresent();
    }

    public void revert() {
        discard(new Input.Revert());
    }

    /** Discards the draft in favour of the server's value. */
    public void takeTheirs() {
        discard(new Input.TakeTheirs());
    }

    private void discard(Input input) {
        finishTyping();
        boolean losesWork =
                state.get() instanceof EditState.Editing editing && editing.isChanged() && !editing.isAlreadyStored();
        Optional<Draft> draft = state.get().path().filter(_ -> losesWork).map(drafts.get()::get);
        handleShown(input);
        draft.ifPresent(gone -> {
            discarded = draft;
            listener.discarded(gone.key(), () -> undoDiscard(gone));
        });
    }

    /** Restores the displayed key's discarded draft; false if it has none. */
    boolean undoDiscard() {
        Optional<Draft> draft = discarded.filter(gone -> isShown(gone.key()));
        draft.ifPresent(this::undoDiscard);
        return draft.isPresent();
    }

    /** The draft returns with its old base, so a change on the server is a conflict again. */
    private void undoDiscard(Draft draft) {
        discarded = Optional.empty();
        if (!hasDraftInOtherPage.test(draft.key())) {
            restore(List.of(draft));
        }
    }

    /** Keeps the draft; the next save overwrites the server's current value. */
    public void keepMine() {
        state.get().path().ifPresent(mergedKeys::remove);
        handleShown(new Input.KeepMine());
    }

    /**
     * Replaces the draft with the result of a merge. The next save overwrites {@code theirs}, the server's version that
     * was merged in.
     */
    public void useMerged(Bytes draft, KeyNode theirs) {
        state.get().path().ifPresent(mergedKeys::add);
        handleShown(new Input.Merged(draft, theirs));
    }

    void setTypingFinisher(Runnable finisher) {
        typingFinisher = finisher;
    }

    /** Gives the displayed draft its stored layout, which for large JSON lags behind the typing. */
    void finishTyping() {
        typingFinisher.run();
    }

    /** Blocks saving while the typed text cannot be converted to a value. */
    void setSavingBlocked(boolean isBlocked) {
        isSavingBlocked = isBlocked;
    }

    /** Sets the charset in which the displayed value is edited. */
    void setCharset(Charset shown) {
        charset = shown;
    }

    /** Saves the draft if the key has not changed since it was read. */
    public void save() {
        write(new Input.Save(charset));
    }

    /** Saves the draft despite a warning. */
    public void saveAnyway() {
        write(new Input.SaveAnyway());
    }

    /** Recreates a removed key from the draft. */
    public void recreate() {
        write(new Input.Recreate(charset));
    }

    /**
     * Passes the input to the editor's state machine, and sends the write if that starts a save. Does nothing if a save
     * is already in flight.
     */
    private void write(Input input) {
        finishTyping();
        if (isSavingBlocked || !(state.get() instanceof EditState.Editing editing)) {
            return;
        }
        // A save over a known change only confirms the conflict, unless it can merge again.
        boolean onlyConfirms = editing.theirs() instanceof EditState.Theirs.Changed
                && !mergedKeys.contains(editing.base().path());
        if (onlyConfirms || !(editing.next(input) instanceof EditState.Saving)) {
            send(input, 0);
            return;
        }
        boolean isRemoved = editing.theirs() instanceof EditState.Theirs.Removed;
        Bytes before = editing.base().value().filter(_ -> !isRemoved).orElse(Bytes.EMPTY);
        TreePath key = editing.base().path();
        listener.review(key, EncodedText.toUtf8(before, charset), EncodedText.toUtf8(editing.draft(), charset), () -> {
            if (isShown(key) && state.get().typed().equals(editing.typed())) {
                send(input, 0);
            }
        });
    }

    private void send(Input input, int repeats) {
        if (isSavingBlocked || !(state.get() instanceof EditState.Editing editing)) {
            return;
        }
        handleShown(input);
        if (!(state.get() instanceof EditState.Saving saving)) {
            return;
        }
        KeyRow base = saving.base();
        TreePath key = base.path();
        Bytes draft = saving.draft();
        Consumer<EtcdException> failed = failure -> saved(key, new Input.Written(WriteOutcome.of(failure)));
        if (editing.theirs() instanceof EditState.Theirs.Removed) {
            background.change(
                    () -> written(Guard.ABSENT, access.restore(key.key(), draft, base.lease())),
                    written -> saved(key, written),
                    failed);
        } else {
            if (mergedKeys.contains(key)) {
                mergedSaves.put(key, new MergedSave(draft, repeats));
            }
            Ttl ttl = remainingTtl(base);
            boolean isRestored = restoredKeys.contains(key);
            background.change(
                    () -> (isRestored ? mismatch(base) : Optional.<WriteOutcome>empty())
                            .map(Input.Written::new)
                            .orElseGet(() ->
                                    written(Guard.PRESENT, access.save(key.key(), draft, ttl, base.modRevision()))),
                    written -> saved(key, written),
                    failed);
        }
    }

    private Input.Written written(Guard guard, WriteOutcome outcome) {
        return new Input.Written(outcome, ConflictText.of(access, guard, outcome));
    }

    /** Returns a conflict if the key's mod revision or value on the server differs from the draft's base. Blocks. */
    private Optional<WriteOutcome> mismatch(KeyRow base) throws EtcdException, InterruptedException {
        Optional<Stored> current = access.getAt(base.path()).map(KeyNode::stored);
        boolean isSame = current.filter(now ->
                        now.modRevision() == base.modRevision() && now.value().equals(base.value()))
                .isPresent();
        return isSame
                ? Optional.empty()
                : Optional.of(new WriteOutcome.Conflict(base.path().key(), current));
    }

    /** Clears the errors of an outage that has ended, and repeats a failed read. It never repeats a save. */
    public void recover() {
        retained.replaceAll((_, left) -> left.next(new Input.Recovered()));
        state.set(state.get().next(new Input.Recovered()));
        if (state.get() instanceof EditState.Unreadable) {
            reload();
        }
    }

    /** Applies watch updates. */
    public void accept(List<WatchUpdate> updates) {
        for (WatchUpdate update : updates) {
            switch (update) {
                case WatchUpdate.Changed changed -> accept(changed.event());
                case WatchUpdate.Reload _ -> reload();
                case WatchUpdate.Narrowed narrowed -> reloadIfUnwatched(narrowed);
                case WatchUpdate.CatchingUp _, WatchUpdate.Live _, WatchUpdate.Stale _ -> {}
            }
        }
        if (!isPast()
                && state.get() instanceof EditState.Gone gone
                && updates.stream().anyMatch(update -> mayRefill(update, gone.key()))) {
            reload();
        }
    }

    /** A directory that vanished during an outage gets no event of its own when it returns. */
    private static boolean mayRefill(WatchUpdate update, TreePath directory) {
        return update instanceof WatchUpdate.Changed(Event event)
                && !event.isDelete()
                && directory.range().contains(event.node().path().key());
    }

    /** Reloads a directory, whose contents a narrowed watch does not cover, or a key that changes too fast for it. */
    private void reloadIfUnwatched(WatchUpdate.Narrowed narrowed) {
        boolean isDirectory =
                state.get().shown().filter(node -> !(node instanceof KeyRow)).isPresent();
        boolean isDropped = state.get()
                .path()
                .filter(path -> narrowed.dropped().contains(KeyRange.of(path.key())))
                .isPresent();
        if (!isPast() && (isDirectory || isDropped)) {
            reload();
        }
    }

    private void accept(Event event) {
        KeyNode node = event.node();
        Set<TreePath> watched = new HashSet<>(retained.keySet());
        state.get().path().ifPresent(watched::add);
        for (TreePath key : watched) {
            if (!concerns(event, key)) {
                continue;
            }
            Removal how = event.isExpiry() ? Removal.EXPIRED : Removal.DELETED;
            handle(
                    key,
                    event.isDelete()
                            ? new Input.ServerRemoved(key, node.modRevision(), how)
                            : new Input.ServerChanged(node.withPath(key)));
        }
    }

    /**
     * Whether the event affects the key. A draft of the key "/a" is not affected when the v3 directory "/a/" appears or
     * disappears. The events of v3 directories are recognized by their missing {@code prevNode}, and by not being updates.
     */
    private boolean concerns(Event event, TreePath key) {
        TreePath changed = event.node().path();
        boolean isDraftOfName = draftKeys().contains(key) && key.bytes().equals(changed.bytes());
        if (event.node() instanceof KeyRow) {
            // After a gap in the watch, the event may place the key inside a directory that no longer exists.
            boolean isShownKey = isShown(key) && state.get().shown().orElse(null) instanceof KeyRow;
            return key.equals(changed)
                    || isDraftOfName
                    || (isShownKey && key.bytes().equals(changed.bytes()));
        }
        if (isDraftOfName && event.prevNode().isEmpty() && !event.isUpdate()) {
            return false;
        }
        return event.isDelete() ? key.isAtOrBelow(changed) : key.equals(changed);
    }

    /**
     * Reads the key. A directory is taken from the tree if possible, because a request would fetch all its children.
     */
    private void read(TreePath key, boolean hasDraft) {
        KeySource from = source;
        Consumer<Input> done = input -> {
            if (hasDraft || (from.equals(source) && !isPast())) {
                handle(key, input);
            } else if (from.equals(source) && state.get().path().equals(Optional.of(key))) {
                handleShown(input);
            }
        };
        var known = knownDirectory.apply(key);
        if (known.isPresent() && !hasDraft) {
            done.accept(new Input.Read(known.get()));
            return;
        }
        var _ = background.request(
                () -> hasDraft ? access.getAt(key) : from.keys().findInTree(key),
                current -> done.accept(
                        current.map(node -> found(node.withPath(key))).orElseGet(() -> new Input.NotFound(key))),
                failure -> done.accept(new Input.NotRead(key, failure)));
    }

    private Input found(KeyNode node) {
        return restoredKeys.contains(node.path()) ? new Input.Reread(node) : new Input.Read(node);
    }

    private void saved(TreePath key, Input.Written written) {
        if (written.outcome() instanceof WriteOutcome.Applied(var event)) {
            restoredKeys.remove(key);
            mergedKeys.remove(key);
            MergedSave attempt = mergedSaves.remove(key);
            if (attempt != null && attempt.repeats() > 0) {
                listener.savedAfterMerging(key, event.node().modRevision());
            } else {
                listener.saved(key, event.node().modRevision());
            }
        }
        handle(key, written);
        EditState next = isShown(key) ? state.get() : retained.get(key);
        if (next instanceof EditState.Comparing || next instanceof EditState.Resolving) {
            read(key, true);
        }
    }

    /** Returns the TTL to save with, so that editing the value preserves the key's TTL or lease. */
    private Ttl remainingTtl(KeyRow base) {
        return new Ttl.Unchanged(base.expiration()
                .map(expiration -> Duration.between(clock.instant(), expiration))
                .flatMap(left ->
                        Ttl.of(left.compareTo(MIN_TTL) < 0 ? MIN_TTL : left).toSeconds()));
    }

    /**
     * Applies the input to the key's edit state, whether the key is displayed or only retained for later. Does nothing
     * if the editor has no state for the key.
     */
    private void handle(TreePath key, Input input) {
        if (isShown(key)) {
            handleShown(input);
        } else if (retained.containsKey(key)) {
            retained.computeIfPresent(
                    key,
                    (_, retainedState) ->
                            stateToRetain(key, retainedState.next(input)).orElse(null));
            publishDrafts();
        }
        EditState next = isShown(key) ? state.get() : retained.get(key);
        MergedSave ended = next instanceof EditState.Busy ? null : mergedSaves.remove(key);
        if (ended != null && next instanceof EditState.Editing editing && ended.canRepeat(editing)) {
            editing.latest().ifPresent(theirs -> mergeAgain(ended, editing.base(), theirs));
        }
    }

    /** Whether the draft of this key comes from a reviewed merge, so that Save tries to merge again. */
    boolean isMerged(TreePath key) {
        return mergedKeys.contains(key);
    }

    /** Merges a newer version into the draft and saves it, guarded by that version's revision. */
    private void mergeAgain(MergedSave lost, KeyRow base, KeyNode theirs) {
        background.run(() -> lost.mergedWith(base, theirs), merged -> {
            boolean isStillWanted =
                    state.get() instanceof EditState.Editing now && now.base().equals(base) && lost.canRepeat(now);
            if (merged.isPresent() && isStillWanted && !isSavingBlocked) {
                useMerged(merged.get(), theirs);
                send(new Input.Save(charset), lost.repeats() + 1);
            }
        });
    }

    private void handleShown(Input input) {
        state.set(state.get().next(input));
        if (state.get() instanceof EditState.Viewing(KeyRow node, var _)) {
            // If the key became a directory while it was being edited, show that directory now.
            knownDirectory.apply(node.path()).map(EditState.Viewing::new).ifPresent(state::set);
        }
        if (state.get() instanceof EditState.Viewing
                && editsOnceRead.equals(state.get().path())) {
            editsOnceRead = Optional.empty();
            edit();
        }
    }
}
