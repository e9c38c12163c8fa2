package io.e3fx.app.keys.editor;

import atlantafx.base.theme.Styles;
import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.keys.editor.EditState.Note;
import io.e3fx.app.keys.editor.EditState.Theirs;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ChangeText;
import io.e3fx.app.ui.diff.MergeViewModel;
import io.e3fx.app.ui.value.ValueContext;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.syntax.FormatCheck;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import javafx.util.Subscription;

/** The editor's banner, which shows conflicts, warnings and errors with the actions that resolve them. */
final class EditorBanner {

    private final EditorViewModel model;
    private final EditorPages pages;
    private final OwnChanges own;
    private final Texts texts;
    private final Function<EtcdException, String> failureMessages;
    private final EditorMessage banner = new EditorMessage();
    private final Runnable focusEditor;

    /** The buttons by their text's name. They are reused, so that they keep the focus while the key changes. */
    private final Map<String, Button> buttons = new HashMap<>();

    private final Button overwrite;
    private final Latest summarizing;

    /** The concurrent change that is shown, and its summary once that has been computed. */
    private Optional<ChangeSummaries.Values> theirChange = Optional.empty();

    private Optional<TreePath> shownKey = Optional.empty();
    private String summary = "";
    private Subscription unresolved = Subscription.EMPTY;
    private final BooleanProperty isSavingDenied = new SimpleBooleanProperty();

    EditorBanner(
            EditorViewModel model,
            EditorPages pages,
            OwnChanges own,
            ValueContext context,
            Function<EtcdException, String> failureMessages,
            Runnable focusEditor) {
        this.model = model;
        this.pages = pages;
        this.own = own;
        this.texts = context.texts();
        summarizing = new Latest(context.background());
        this.failureMessages = failureMessages;
        this.focusEditor = focusEditor;
        overwrite = disableWhenSavingDenied(smallButton("banner.overwrite", model::overwrite));
        Nodes.onKey(overwrite, KeyCode.ENTER, () -> {});
    }

    void close() {
        unresolved.unsubscribe();
        summarizing.cancel();
    }

    EditorMessage pane() {
        return banner;
    }

    void denySavingWhen(ObservableValue<Boolean> isDenied) {
        isSavingDenied.bind(isDenied);
    }

    private Button disableWhenSavingDenied(Button button) {
        button.disableProperty().bind(isSavingDenied);
        return button;
    }

    /** Shows the message for this state, or hides the banner if there is none. */
    void show(EditState state, EditorPages.Page page) {
        unresolved.unsubscribe();
        if (!state.path().equals(shownKey)) {
            shownKey = state.path();
            banner.hide();
        }
        if (page instanceof EditorPages.Page.Merging merging) {
            showMerging(state, merging);
            return;
        }
        switch (state) {
            case EditState.Editing editing -> showEditing(editing);
            case EditState.Viewing viewing -> showViewNote(viewing);
            case EditState.Nothing _,
                    EditState.Loading _,
                    EditState.Gone _,
                    EditState.Unreadable _,
                    EditState.Saving _,
                    EditState.Comparing _,
                    EditState.Resolving _ -> banner.hide();
        }
        boolean isUnprompted = state instanceof EditState.Editing editing && editing.note() instanceof Note.None;
        if (!isUnprompted) {
            banner.open();
        }
    }

    /** Says why the merge cannot be saved, until the merge or the key changes. */
    void showUnresolved(MergeViewModel merge) {
        if (!(merge.stateProperty().get() instanceof MergeViewModel.State.Ready ready)) {
            return;
        }
        String name = ready.text()
                .ranges()
                .get(ready.current())
                .conflict()
                .field()
                .filter(path -> !path.isEmpty())
                .orElseGet(() -> texts.get("banner.unresolved.conflict", ready.current() + 1));
        banner.display(
                Banner.Tone.WARNING,
                texts.get("banner.unresolved.title", ready.text().unresolvedCount()),
                texts.get("banner.unresolved.sentence", name));
        banner.open();
        unresolved.unsubscribe();
        unresolved = merge.stateProperty()
                .subscribe((_, _) ->
                        show(model.stateProperty().get(), pages.pageProperty().get()));
    }

    private void showMerging(EditState state, EditorPages.Page.Merging merging) {
        if (state instanceof EditState.Editing editing
                && editing.theirs() instanceof Theirs.Changed(KeyNode now)
                && now.modRevision() > merging.theirs().modRevision()) {
            display(Banner.Tone.WARNING, "changedAgain", smallButton("banner.mergeAgain", pages::merge));
        } else {
            banner.hide();
        }
    }

    private void showViewNote(EditState.Viewing viewing) {
        switch (viewing.viewNote()) {
            case NONE -> banner.hide();
            case UP_TO_DATE -> showStored("upToDate", viewing.node());
            case SAVE_CONFIRMED -> showStored("saveConfirmed", viewing.node());
            case TOO_MANY_DRAFTS -> display(Banner.Tone.WARNING, "tooManyDrafts");
            case DRAFT_ELSEWHERE -> display(Banner.Tone.WARNING, "draftElsewhere");
        }
    }

    private void showStored(String name, KeyNode node) {
        String sentence = texts.get("banner." + name + ".sentence", Texts.number(node.modRevision()));
        banner.display(Banner.Tone.INFO, texts.get("banner." + name + ".title"), sentence);
    }

    private void showEditing(EditState.Editing editing) {
        if (editing.note() instanceof Note.Warned warned) {
            showWarning(warned.warning());
            return;
        }
        switch (editing.theirs()) {
            case Theirs.Removed _
            when editing.note() instanceof Note.LeaseGone ->
                display(
                        Banner.Tone.WARNING,
                        "leaseGone",
                        disableWhenSavingDenied(smallButton("banner.leaseGone.action", model::saveAnyway)),
                        smallButton("banner.discard", model::revert));
            case Theirs.Removed removed -> showRemoved(editing.base(), removed);
            case Theirs.Changed changed
            when editing.isAlreadyStored() ->
                banner.display(
                        Banner.Tone.INFO,
                        texts.get("banner.upToDate.title"),
                        texts.get(
                                "banner.upToDate.typed",
                                Texts.number(changed.node().modRevision())),
                        smallButton("banner.done", model::revert, Styles.ACCENT));
            case Theirs.Changed changed -> showChanged(editing, changed.node());
            case Theirs.Same _ -> showNote(editing.note());
        }
    }

    private void showWarning(ValueWarning warning) {
        Button saveAnyway = disableWhenSavingDenied(smallButton("banner.saveAnyway", model::saveAnyway));
        switch (warning) {
            case ValueWarning.LostBytes(int count) ->
                banner.display(
                        Banner.Tone.WARNING,
                        texts.get("banner.replaced.title"),
                        texts.get("banner.replaced.sentence", count),
                        saveAnyway);
            case ValueWarning.BrokenMessage _ ->
                banner.display(
                        Banner.Tone.WARNING,
                        texts.get("banner.protobuf.title"),
                        texts.get("banner.protobuf.sentence"),
                        saveAnyway);
            case ValueWarning.Repeated(String path) ->
                banner.display(
                        Banner.Tone.WARNING,
                        texts.get("banner.repeated.title"),
                        texts.get("banner.repeated.sentence", path),
                        saveAnyway);
            case ValueWarning.UnpairedBrace _ ->
                banner.display(
                        Banner.Tone.WARNING,
                        texts.get("banner.brace.title"),
                        texts.get("banner.brace.sentence"),
                        saveAnyway);
            case ValueWarning.Broken(var _, String title, FormatCheck.Invalid error) ->
                banner.display(
                        Banner.Tone.WARNING,
                        texts.get("banner.broken.title", texts.get(title)),
                        texts.get("banner.broken.sentence", String.valueOf(error.line())),
                        saveAnyway);
        }
    }

    private void showRemoved(KeyNode base, Theirs.Removed removed) {
        boolean isMove = own.isMove(base.path(), removed.modRevision());
        Optional<String> changeSource =
                own.changeSource(base.path(), removed.modRevision()).filter(_ -> !isMove);
        String causeText = switch (removed.how()) {
            case UNKNOWN -> "banner.gone";
            case DELETED -> own.mayHaveMoved(base.path(), removed.modRevision()) ? "banner.gone" : "banner.removed";
            case EXPIRED -> "banner.expired";
        };
        banner.display(
                Banner.Tone.DANGER,
                texts.get((changeSource.isPresent() ? "banner.ownRemoved" : causeText) + ".title"),
                changeSource
                        .map(words -> texts.get("banner.ownRemoved.sentence", words))
                        .orElseGet(() -> texts.get("banner.removed.sentence")),
                disableWhenSavingDenied(smallButton("banner.createAgain", model::recreate, Styles.ACCENT)),
                smallButton("banner.discard", model::revert));
    }

    private void showChanged(EditState.Editing editing, KeyNode now) {
        boolean isConflict = editing.note() instanceof Note.Conflict;
        Optional<String> changeSource = own.changeSource(now.path(), now.modRevision());
        String author = changeSource.isPresent() ? ".own" : ".title";
        String advice = !isConflict && model.isMerged(now.path()) ? texts.get("banner.changedAgain.sentence") : "";
        banner.display(
                isConflict ? Banner.Tone.DANGER : Banner.Tone.WARNING,
                isConflict
                        ? texts.get("banner.conflict" + author, Texts.number(now.modRevision()))
                        : texts.get("banner.changed" + author),
                Optional.of(summaryOf(editing.base(), now)),
                changeSource
                        .map(words -> texts.get("banner.own.sentence", words))
                        .orElse(advice),
                mergeButton(editing, now),
                smallButton("banner.showTheirs", pages::showTheirChange),
                overwrite,
                smallButton(changeSource.isPresent() ? "banner.takeOther" : "banner.takeTheirs", model::revert));
    }

    /** Returns what the concurrent change did. It is empty at first, and the banner is shown again once it is known. */
    private String summaryOf(KeyNode base, KeyNode now) {
        Optional<ChangeSummaries.Values> change =
                ChangeSummaries.Values.of(base.path().key(), base.value(), now.value());
        if (!change.equals(theirChange)) {
            // A click that began before this change must not overwrite it.
            overwrite.disarm();
            theirChange = change;
            summary = "";
            summarizing.cancel();
            change.ifPresent(both -> summarizing.run(() -> ChangeText.between(both, texts), text -> {
                summary = text;
                show(model.stateProperty().get(), pages.pageProperty().get());
            }));
        }
        return summary;
    }

    private void showNote(Note note) {
        switch (note) {
            case Note.None _, Note.Warned _, Note.LeaseGone _ -> banner.hide();
            case Note.Conflict _ ->
                banner.display(
                        Banner.Tone.DANGER,
                        texts.get("banner.conflict.unread.title"),
                        texts.get("banner.conflict.sentence"),
                        smallButton("banner.readAgain", model::reload));
            case Note.Renewed _ ->
                display(
                        Banner.Tone.WARNING,
                        "renewed",
                        disableWhenSavingDenied(smallButton("editor.save", model::save, Styles.ACCENT)));
            case Note.Recovered _ ->
                banner.display(
                        Banner.Tone.WARNING,
                        texts.get("banner.failed.title"),
                        texts.get("banner.failed.recovered"),
                        disableWhenSavingDenied(smallButton("retry", model::save)));
            case Note.Failed failed -> showFailure(failureMessages.apply(failed.failure()));
            case Note.GuardFailed(var text) -> showFailure(text.describe(texts));
            case Note.Unknown _ ->
                display(Banner.Tone.WARNING, "unknown", smallButton("banner.readAgain", model::reload));
        }
    }

    private void showFailure(String reason) {
        banner.display(
                Banner.Tone.DANGER,
                texts.get("banner.failed.title"),
                reason,
                disableWhenSavingDenied(smallButton("retry", model::save)));
    }

    private Button mergeButton(EditState.Editing editing, KeyNode theirs) {
        Button button = smallButton("banner.merge", pages::merge, Styles.ACCENT);
        button.setId("merge");
        Nodes.show(button, EditorPages.canMerge(editing.base(), editing.draft(), theirs));
        return button;
    }

    private Button smallButton(String name, Runnable action, String... styleClasses) {
        return buttons.computeIfAbsent(name, _ -> {
            Button button = Nodes.button(
                    texts.get(name),
                    () -> {
                        action.run();
                        focusEditor.run();
                    },
                    Styles.SMALL);
            button.getStyleClass().addAll(styleClasses);
            return button;
        });
    }

    private void display(Banner.Tone tone, String name, Button... choices) {
        banner.display(
                tone, texts.get("banner." + name + ".title"), texts.get("banner." + name + ".sentence"), choices);
    }
}
