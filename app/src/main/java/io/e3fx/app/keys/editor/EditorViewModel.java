package io.e3fx.app.keys.editor;

import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.drafts.DraftLimits;
import io.e3fx.app.keys.drafts.UnfinishedMerge;
import io.e3fx.app.keys.editor.EditState.Input;
import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.page.ShownEditor;
import io.e3fx.app.ui.value.KeyCharsets;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.syntax.Format;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Reads and edits the selected key. Retains the state of open keys and drafts while another key is selected.
 * Confined to the FX thread.
 */
public final class EditorViewModel implements ShownEditor {

    private final KeyAccess access;

    private final EditorReads reads;
    private final DraftSaver saver;
    private final Directories directories;

    private final ReadOnlyObjectWrapper<EditState> state = new ReadOnlyObjectWrapper<>(EditState.initial());

    /** The shown key, the drafts, and the values of the open keys. */
    private final Map<TreePath, EditedKey> keys = new HashMap<>();

    private final ReadOnlyObjectWrapper<Map<TreePath, Draft>> drafts = new ReadOnlyObjectWrapper<>(Map.of());
    private final ReadOnlyObjectWrapper<Set<TreePath>> draftKeys = new ReadOnlyObjectWrapper<>(Set.of());
    private final ReadOnlyObjectWrapper<Set<TreePath>> unstoredDrafts = new ReadOnlyObjectWrapper<>(Set.of());

    private final ReadOnlyObjectWrapper<Set<TreePath>> open = new ReadOnlyObjectWrapper<>(Set.of());
    private boolean isPast;
    private boolean isSavingBlocked;

    private Runnable typingFinisher = () -> {};
    private BiConsumer<TreePath, TreePath> placeKeeper = (_, _) -> {};
    private Charset charset = StandardCharsets.UTF_8;
    private Function<TreePath, Optional<Format>> formats = _ -> Optional.empty();
    private Predicate<TreePath> hasDraftInOtherPage = _ -> false;
    private Listener listener = new Listener() {};
    private Runnable onLoaded = () -> {};

    /** The draft that was discarded last, until it is restored or the user edits its key again. */
    private Optional<Draft> discarded = Optional.empty();

    /** The drafts whose text could not be converted to a value when another key or a past revision replaced them. */
    private final Set<TreePath> leftInvalid = new HashSet<>();

    private final KeyCharsets charsets = new KeyCharsets();

    /** The tree, which decides whether a name is a directory. */
    public interface Directories {
        /** Looks up a directory without a request. */
        Optional<KeyNode> known(TreePath path);

        /** Whether the tree has listed the path, or has tried to. */
        default boolean isRequested(TreePath path) {
            return true;
        }

        default void load(TreePath path) {}
    }

    /** Reviews and reports what the editor does. */
    public interface Listener {
        /** Runs {@code save} if the value may be written. {@code before} is empty if the key is recreated. */
        default void review(TreePath key, Bytes before, Bytes after, Runnable save) {
            save.run();
        }

        /** Called instead of {@link #review} for a merged text whose diff the user has not seen yet. */
        default void reviewMerged(TreePath key, Bytes before, Bytes after, Runnable save) {
            review(key, before, after, save);
        }

        default void saved(TreePath key, long modRevision) {}

        /** Called instead of {@link #saved} if the save merged newer changes. */
        default void savedAfterMerging(TreePath key, long modRevision) {}

        /** A save has ended and left a draft, while another key is shown. */
        default void endedUnseen(TreePath key, EditState.Note outcome) {}

        /** A save was not sent, because the draft was edited while it was being validated. */
        default void editedDuringCheck(TreePath key) {}

        default void discarded(TreePath key, Runnable undo) {}
    }

    /** Creates an editor with no selection. */
    public EditorViewModel(LiveReads live, InstantSource clock, Directories directories) {
        access = live.current();
        reads = new EditorReads(this, live, directories);
        saver = new DraftSaver(this, access, live.background(), clock);
        this.directories = directories;
        state.subscribe(_ -> publishDrafts());
        var _ = live.follow(reads);
    }

    public void setListener(Listener listener) {
        this.listener = listener;
    }

    /** Sets what runs when the selected key has loaded or failed to load, after all observers of the state. */
    public void setOnLoaded(Runnable action) {
        onLoaded = action;
    }

    Listener listener() {
        return listener;
    }

    ReadOnlyObjectProperty<Map<TreePath, Draft>> draftsProperty() {
        return drafts.getReadOnlyProperty();
    }

    /** The keys whose drafts could not be written to disk. */
    ReadOnlyObjectProperty<Set<TreePath>> unstoredDraftsProperty() {
        return unstoredDrafts.getReadOnlyProperty();
    }

    void setUnstoredDrafts(Set<TreePath> unstored) {
        unstoredDrafts.set(unstored);
    }

    @Override
    public ReadOnlyObjectProperty<Set<TreePath>> draftKeysProperty() {
        return draftKeys.getReadOnlyProperty();
    }

    /**
     * Sets the predicate that tells whether another page of the same cluster has a draft of a key. This editor does not
     * let the user edit such a key.
     */
    void setOtherDraftCheck(Predicate<TreePath> otherDraftCheck) {
        hasDraftInOtherPage = key -> otherDraftCheck.test(key) || otherDraftCheck.test(otherPath(key));
    }

    /** Restores earlier drafts. If this editor already has a draft of the same key, it keeps that newer draft. */
    void restore(Collection<Draft> before) {
        for (Draft draft : before) {
            TreePath key = draft.key();
            if (edited(key).draft().isPresent()) {
                continue;
            }
            Draft.Encoding encoding = draft.encoding();
            charsets.restore(key, draft.text(), encoding.charset(), encoding.lacksCharacter());
            put(key, EditedKey.restored(draft));
            if (isShown(key)) {
                reload();
            }
        }
        publishDrafts();
    }

    /** Returns this page's path of a key that may have been stored with another separator. */
    TreePath ownPath(TreePath stored) {
        return stored.splitAt(access.locate(stored.key()).separator());
    }

    @Override
    public boolean isDrafted(TreePath key) {
        return draftKeys().contains(key) || draftKeys().contains(otherPath(key)) || hasDraftInOtherPage.test(key);
    }

    /** A v3 key has one path while it is also a directory, and another one while it is not. */
    private static TreePath otherPath(TreePath key) {
        return key.isOwnKey() ? key.asPlainPath() : key.asOwnKey();
    }

    /** Moves the draft that the shown key has under its other path here, unless it is being saved. Returns whether it did. */
    private boolean takeOverDraft() {
        EditState now = state.get();
        boolean showsKey = now instanceof EditState.Viewing(KeyRow _, var _)
                || now instanceof EditState.Gone
                || (now instanceof EditState.Loading(TreePath path) && path.isOwnKey());
        if (!showsKey || isPast) {
            return false;
        }
        TreePath key = now.path().orElseThrow();
        TreePath other = otherPath(key);
        Draft draft = drafts.get().get(other);
        if (draft == null
                || !(edited(other).state() instanceof EditState.Editing)
                || directories.known(key).isPresent()) {
            return false;
        }
        keys.remove(other);
        if (leftInvalid.remove(other)) {
            leftInvalid.add(key);
        }
        restore(List.of(draft.at(key)));
        return true;
    }

    void setPlaceKeeper(BiConsumer<TreePath, TreePath> keeper) {
        placeKeeper = keeper;
    }

    @Override
    public void keepPlace(TreePath from, TreePath to) {
        placeKeeper.accept(from, to);
    }

    /**
     * Moves a renamed key's draft to the new name, and then runs {@code then}. The draft stays where it is if the new key
     * has a draft, or does not have the value that was edited.
     */
    @Override
    public void moveDraft(TreePath from, TreePath to, Runnable then) {
        reads.readOnce(to, input -> {
            finishTyping();
            if (!isDrafted(to)
                    && input instanceof Input.Read(KeyRow renamed)
                    && edited(from).state() instanceof EditState.Editing editing
                    && editing.base().value().equals(renamed.value())) {
                Draft moved = new Draft(renamed, editing.draft(), Optional.empty());
                restore(List.of(moved.with(encoding(from, editing.draft()))));
                handle(from, new Input.Revert());
            }
            then.run();
        });
    }

    /** Whether a past revision is shown. While one is shown, drafts are retained and still receive watch events. */
    boolean isPast() {
        return isPast;
    }

    /** Whether the editor shows this key at the current revision, rather than another key or a past revision. */
    boolean isShown(TreePath key) {
        return !isPast() && state.get().path().filter(key::equals).isPresent();
    }

    private void publishDrafts() {
        Map<TreePath, Draft> now = new HashMap<>();
        keys.forEach((key, edited) ->
                edited.draft().ifPresent(draft -> now.put(key, draft.with(encoding(key, draft.text())))));
        drafts.set(Map.copyOf(now));
        if (!now.keySet().equals(draftKeys.get())) {
            draftKeys.set(Set.copyOf(now.keySet()));
        }
    }

    private Draft.Encoding encoding(TreePath key, Bytes draft) {
        return new Draft.Encoding(charsets.selected(key), charsets.lacksCharacter(key, draft));
    }

    /** The charsets of the keys, which the view selects and the drafts record. */
    KeyCharsets charsets() {
        return charsets;
    }

    /** The key's unfinished merge, if any. */
    Optional<UnfinishedMerge> merge(TreePath key) {
        return edited(key).merge();
    }

    /** Stores the merge's progress with the key's draft, or clears it if {@code merge} is empty. */
    void storeMerge(TreePath key, Optional<UnfinishedMerge> merge) {
        if (!merge.equals(merge(key))) {
            keys.computeIfPresent(key, (_, edited) -> edited.withMerge(merge));
            publishDrafts();
        }
    }

    @Override
    public ReadOnlyObjectProperty<EditState> stateProperty() {
        return state.getReadOnlyProperty();
    }

    @Override
    public Set<TreePath> draftKeys() {
        return draftKeys.get();
    }

    /** Shows another key. The previous key's draft is retained until that key is selected again. */
    public void select(Optional<TreePath> key) {
        if (key.equals(state.get().path())) {
            return;
        }
        leaveShown();
        key.filter(next -> isShown(otherPath(next))).ifPresent(next -> keepPlace(otherPath(next), next));
        state.get().path().ifPresent(this::retain);
        show(key);
    }

    private void leaveShown() {
        finishTyping();
        state.get().path().filter(this::isShown).ifPresent(key -> {
            leftInvalid.remove(key);
            if (isSavingBlocked) {
                leftInvalid.add(key);
            }
        });
        leftInvalid.retainAll(draftKeys());
    }

    /** Whether the text of the key's draft, shown or not, cannot be converted to a value. */
    boolean isInvalid(TreePath key) {
        Draft draft = drafts.get().get(key);
        if (draft != null && draft.encoding().lacksCharacter()) {
            return true;
        }
        return isShown(key) ? isSavingBlocked : leftInvalid.contains(key);
    }

    private void show(Optional<TreePath> key) {
        EditedKey next = new EditedKey(EditState.initial().next(new Input.Selected(key)));
        if (key.isPresent() && !isPast()) {
            keys.putIfAbsent(key.get(), next);
            next = edited(key.get());
        }
        state.set(next.state());
        if (!takeOverDraft()) {
            reload();
        }
    }

    /**
     * Sets the keys that are open in tabs. Their values are cached and shown immediately when they are selected again.
     */
    public void keepOpen(Collection<TreePath> paths) {
        open.set(Set.copyOf(paths));
        List.copyOf(keys.keySet()).stream().filter(key -> !isShown(key)).forEach(this::retain);
    }

    ReadOnlyObjectProperty<Set<TreePath>> openKeysProperty() {
        return open.getReadOnlyProperty();
    }

    /** Keeps what is needed of a key that is not shown: its draft, or else its value if it is open in a tab. */
    private void retain(TreePath key) {
        EditedKey edited = edited(key);
        if (edited.draft().isPresent()) {
            return;
        }
        keys.remove(key);
        if (open.get().contains(key)) {
            edited.state().shown().ifPresent(node -> keys.put(key, edited.withState(new EditState.Viewing(node))));
        }
    }

    /**
     * Switches the source of the displayed values, for example to a past revision. Drafts are not affected: they are
     * always checked against the live cluster and saved there.
     */
    void showOtherSource(boolean isPastRevision) {
        leaveShown();
        keys.values().removeIf(edited -> edited.draft().isEmpty());
        isPast = isPastRevision;
        show(state.get().path());
    }

    @Override
    public void reload() {
        state.get().path().ifPresent(key -> {
            if (!isPast() && edited(key).draft().isPresent()) {
                reads.readUnderDraft(key);
            } else {
                reads.read(key);
            }
        });
    }

    /** Starts editing the displayed key, unless another page has a draft of it or the draft limit has been reached. */
    public void edit() {
        // A draft under the key's other path arrives here when its save has ended.
        boolean awaitsDraft = state.get() instanceof EditState.Viewing viewing
                && draftKeys().contains(otherPath(viewing.node().path()));
        if (isPast() || awaitsDraft) {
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

    @Override
    public boolean replaceDraft(TreePath key, Bytes draft) {
        if (!isShown(key)) {
            return false;
        }
        finishTyping();
        edit();
        type(draft);
        return state.get().typed().equals(Optional.of(draft));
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

    /** Discards the draft in favour of the server's value. */
    public void revert() {
        finishTyping();
        boolean losesWork =
                state.get() instanceof EditState.Editing editing && editing.isChanged() && !editing.isAlreadyStored();
        Optional<Draft> draft = state.get().path().filter(_ -> losesWork).map(drafts.get()::get);
        handleShown(new Input.Revert());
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
        if (!isDrafted(draft.key())) {
            restore(List.of(draft));
        }
    }

    /** Saves the draft over the concurrent change that is shown, guarded by that change's revision. */
    public void overwrite() {
        if (state.get() instanceof EditState.Editing editing
                && editing.theirs() instanceof EditState.Theirs.Changed(KeyNode seen)) {
            checkAndWrite(_ -> seen, warning -> new Input.Overwrite(seen, warning), listener::review);
        }
    }

    /**
     * Replaces the draft with the result of a merge. The next save overwrites {@code theirs}, the server's version that
     * was merged in.
     */
    public void useMerged(Bytes draft, KeyNode theirs) {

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
        publishDrafts();
    }

    /** Sets where the formats come from that the user has selected. */
    void setFormats(Function<TreePath, Optional<Format>> selected) {
        formats = selected;
    }

    Optional<Format> selectedFormat(TreePath key) {
        return formats.apply(key);
    }

    private DraftSyntax shownSyntax() {
        return new DraftSyntax(charset, state.get().path().flatMap(formats));
    }

    /** Saves the draft if the key has not changed since it was read. */
    public void save() {
        checkAndWrite(EditState.Editing::base, Input.Save::new, listener::review);
    }

    /** Saves a merged text once the user has seen how it differs from the server's value. */
    void saveAfterReview() {
        checkAndWrite(EditState.Editing::base, Input.Save::new, listener::reviewMerged);
    }

    /** Saves the draft despite a warning. */
    public void saveAnyway() {
        finishedDraft().ifPresent(editing -> saver.save(editing, new Input.SaveAnyway(), charset, listener::review));
    }

    /** Recreates a removed key from the draft. */
    public void recreate() {
        checkAndWrite(EditState.Editing::base, Input.Recreate::new, listener::review);
    }

    private void checkAndWrite(
            Function<EditState.Editing, KeyNode> replaced,
            Function<Optional<ValueWarning>, Input> input,
            DraftSaver.Review review) {
        finishedDraft()
                .ifPresent(
                        editing -> saver.checkAndSave(editing, replaced.apply(editing), shownSyntax(), input, review));
    }

    /** Returns empty if the text is no value, or a save is already in flight. */
    private Optional<EditState.Editing> finishedDraft() {
        finishTyping();
        if (state.get() instanceof EditState.Editing editing
                && !isInvalid(editing.base().path())) {
            return Optional.of(editing);
        }
        return Optional.empty();
    }

    /** Clears the errors of an outage that has ended, and repeats a failed read. It never repeats a save. */
    void recover() {
        keys.replaceAll((_, edited) -> edited.next(new Input.Recovered()));
        handleShown(new Input.Recovered());
        if (state.get() instanceof EditState.Unreadable) {
            reload();
        }
    }

    /** The keys whose state the editor has. */
    List<TreePath> heldKeys() {
        return List.copyOf(keys.keySet());
    }

    /** Follows the tree if the shown name has become a directory, or has ceased to be one. */
    public void followTree() {
        showKnownDirectory();
        reads.checkShownDirectory();
    }

    /** Reads the live version of a key that has a draft, and then runs {@code then}, also after a failure. */
    void readUnderDraft(TreePath key, Runnable then) {
        reads.readUnderDraft(key, then);
    }

    /**
     * Applies the input to the key's edit state, whether the key is displayed or only retained for later. Does nothing
     * if the editor has no state for the key.
     */
    void handle(TreePath key, Input input) {
        if (isShown(key)) {
            boolean isInDoubt = state.get() instanceof EditState.Saving saving && saving.mayBeRemovedSince();
            handleShown(input);
            if (isInDoubt && !(state.get() instanceof EditState.Busy)) {
                reload();
            }
        } else if (keys.containsKey(key)) {
            keys.put(key, edited(key).next(input));
            retain(key);
            publishDrafts();
            takeOverDraft();
        }
    }

    /** The key's record, which is in the initial state if the editor has none. */
    EditedKey edited(TreePath key) {
        return keys.getOrDefault(key, new EditedKey(EditState.initial()));
    }

    private void put(TreePath key, EditedKey edited) {
        keys.put(key, edited);
        if (isShown(key)) {
            state.set(edited.state());
        }
    }

    private void setShown(UnaryOperator<EditedKey> change) {
        state.get()
                .path()
                .filter(this::isShown)
                .ifPresentOrElse(
                        key -> put(key, change.apply(edited(key))),
                        () -> state.set(change.apply(new EditedKey(state.get())).state()));
    }

    /** Whether the draft of this key comes from a reviewed merge, so that Save tries to merge again. */
    boolean isMerged(TreePath key) {
        return edited(key).isMerged();
    }

    void handleShown(Input input) {
        boolean wasLoading = state.get() instanceof EditState.Loading;
        setShown(edited -> edited.next(input));
        showKnownDirectory();
        takeOverDraft();
        if (wasLoading && !(state.get() instanceof EditState.Loading)) {
            onLoaded.run();
        }
    }

    /** A key without a draft gives way to a directory of its name. */
    private void showKnownDirectory() {
        EditState now = state.get();
        if (now instanceof EditState.Viewing(KeyRow _, var _) || now instanceof EditState.Gone) {
            now.path()
                    .flatMap(directories::known)
                    .ifPresent(directory -> setShown(edited -> edited.withState(new EditState.Viewing(directory))));
        }
    }
}
