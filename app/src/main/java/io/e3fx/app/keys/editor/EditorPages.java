package io.e3fx.app.keys.editor;

import io.e3fx.app.keys.drafts.UnfinishedMerge;
import io.e3fx.app.keys.editor.EditState.Theirs;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.diff.MergeProgress;
import io.e3fx.app.ui.diff.MergeViewModel;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Tracks which page the editor shows: the value, a diff or a merge. Remembers the page of each key that has a draft.
 * Confined to the FX thread.
 */
final class EditorPages implements AutoCloseable {

    sealed interface Page {
        /** The value, for viewing or editing. */
        record Value() implements Page {}

        /** The diff between the draft and the value that it is based on. */
        record DraftChange() implements Page {}

        /** The diff between the draft and the server's current value. */
        record TheirChange() implements Page {}

        /**
         * A merge of the draft with a concurrent change.
         *
         * @param theirs the server's version when the merge began
         */
        record Merging(MergeViewModel merge, KeyNode theirs) implements Page {}
    }

    private static final Page VALUE = new Page.Value();

    private final EditorViewModel model;
    private final Background background;
    private final Map<TreePath, Page> pages = new HashMap<>();
    private final ReadOnlyObjectWrapper<Page> page = new ReadOnlyObjectWrapper<>(VALUE);
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Subscribes to the model. Call this constructor before the views subscribe, so that the model notifies this object
     * first.
     */
    EditorPages(EditorViewModel model, Background background) {
        this.model = model;
        this.background = background;
        subscriptions.add(model.stateProperty().subscribe(this::follow));
        subscriptions.add(model.draftKeysProperty().subscribe(this::forget));
    }

    ReadOnlyObjectProperty<Page> pageProperty() {
        return page.getReadOnlyProperty();
    }

    /** Switches between showing the value and showing a diff of the draft's changes. */
    void toggleDraftChange() {
        set(page.get() instanceof Page.DraftChange ? VALUE : new Page.DraftChange());
    }

    void showTheirChange() {
        set(new Page.TheirChange());
    }

    void showValue() {
        set(VALUE);
    }

    /** Starts merging the draft with the server's current value. */
    void merge() {
        model.finishTyping();
        if (model.stateProperty().get() instanceof EditState.Editing editing
                && editing.theirs() instanceof Theirs.Changed(KeyNode theirs)
                && canMerge(editing.base(), editing.draft(), theirs)) {
            TreePath key = editing.base().path();
            set(merging(value(editing.base()), editing.draft().text(), theirs, Optional.empty()));
            trackProgress(key);
        }
    }

    /** Whether the values can be merged line by line, which requires all of them to be text. */
    static boolean canMerge(KeyNode base, Bytes mine, KeyNode theirs) {
        return mine.isText()
                && base.value().stream().allMatch(Bytes::isText)
                && theirs.value().stream().allMatch(Bytes::isText);
    }

    private Page.Merging merging(String base, String mine, KeyNode theirs, Optional<MergeProgress> saved) {
        return new Page.Merging(new MergeViewModel(base, mine, value(theirs), saved, background), theirs);
    }

    /** Stores the merge's progress with the draft until the merge is applied or cancelled. */
    private void trackProgress(TreePath key) {
        if (pages.get(key) instanceof Page.Merging merging && merging.theirs() instanceof KeyRow theirs) {
            merging.merge().stateProperty().subscribe(state -> {
                if (state instanceof MergeViewModel.State.Ready && merging.equals(pages.get(key))) {
                    model.storeMerge(key, merging.merge().progress().map(now -> new UnfinishedMerge(theirs, now)));
                }
            });
        }
    }

    /** Resumes a merge that was stored with the draft, possibly by an earlier run of the app. */
    private void resume(TreePath key, EditState state) {
        if (pages.get(key) instanceof Page.Merging) {
            return;
        }
        model.merge(key)
                .ifPresent(stored -> state.shown()
                        .filter(base -> canMerge(base, state.typed().orElse(Bytes.EMPTY), stored.theirs()))
                        .ifPresent(base -> {
                            pages.put(
                                    key,
                                    merging(
                                            value(base),
                                            state.typed().orElse(Bytes.EMPTY).text(),
                                            stored.theirs(),
                                            Optional.of(stored.progress())));
                            trackProgress(key);
                        }));
    }

    /** Makes the result of the current merge the new draft. */
    void useMerged(String text) {
        if (page.get() instanceof Page.Merging merging) {
            showValue();
            model.useMerged(Bytes.of(text), merging.theirs());
        }
    }

    @Override
    public void close() {
        subscriptions.close();
        pages.values().forEach(EditorPages::end);
    }

    private static String value(KeyNode node) {
        return node.value().orElse(Bytes.EMPTY).text();
    }

    private Optional<TreePath> key() {
        return model.stateProperty().get().path();
    }

    private void set(Page next) {
        key().ifPresent(key -> put(key, next));
        page.set(next);
    }

    private void put(TreePath key, Page next) {
        Page before = pages.put(key, next);
        if (before != null && !before.equals(next)) {
            end(before);
            model.storeMerge(key, Optional.empty());
        }
    }

    private static void end(Page page) {
        if (page instanceof Page.Merging merging) {
            merging.merge().close();
        }
    }

    private void follow(EditState state) {
        if (model.isPast()) {
            page.set(VALUE);
            return;
        }
        state.path().ifPresent(key -> resume(key, state));
        Page own = state.path().map(key -> pages.getOrDefault(key, VALUE)).orElse(VALUE);
        if (isPossible(own, state)) {
            page.set(own);
        } else {
            set(VALUE);
        }
    }

    private static boolean isPossible(Page page, EditState state) {
        return switch (page) {
            case Page.Value _ -> true;
            case Page.DraftChange _, Page.Merging _ -> state.typed().isPresent();
            case Page.TheirChange _ ->
                state instanceof EditState.Editing editing && editing.theirs() instanceof Theirs.Changed;
        };
    }

    /** Forgets which page was shown for each key whose draft has been saved or discarded. */
    private void forget(Set<TreePath> drafts) {
        Optional<TreePath> shown = key();
        pages.entrySet().removeIf(entry -> {
            boolean isObsolete = !drafts.contains(entry.getKey()) && !shown.equals(Optional.of(entry.getKey()));
            if (isObsolete) {
                end(entry.getValue());
            }
            return isObsolete;
        });
    }
}
