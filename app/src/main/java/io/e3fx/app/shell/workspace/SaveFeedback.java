package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.editor.EditState.Note;
import io.e3fx.app.keys.editor.EditorViewModel;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.Optional;

/** Shows a merged text or a change to production before it is saved, and reports saves and discarded drafts. Confined to the FX thread. */
record SaveFeedback(Page page, Runnable focusValue) implements EditorViewModel.Listener {

    @Override
    public void review(TreePath key, Bytes before, Bytes after, Runnable save) {
        page.gate().confirm(Impact.ONE_KEY, form -> addDiff(form, key, before, after), save);
    }

    @Override
    public void reviewMerged(TreePath key, Bytes before, Bytes after, Runnable save) {
        Form form = page.form(Icon.SAVE, "review.merged").writing(page.gate(), Impact.ONE_KEY);
        addDiff(form, key, before, after);
        form.confirm(save);
    }

    private void addDiff(Form form, TreePath key, Bytes before, Bytes after) {
        ComparisonView comparison =
                new ComparisonView(page.context().background(), page.context().texts());
        comparison.show(key.toString(), new ChangeSummaries.Values(key.key(), before, after));
        comparison.addTo(form);
    }

    @Override
    public void saved(TreePath key, long modRevision) {
        page.host().toast(page.text("editor.saved", key, Texts.number(modRevision)));
    }

    @Override
    public void savedAfterMerging(TreePath key, long modRevision) {
        page.host().toast(page.text("editor.savedMerged", key, Texts.number(modRevision)));
    }

    @Override
    public void endedUnseen(TreePath key, Note outcome) {
        switch (outcome) {
            case Note.None _ -> {}
            case Note.Unknown _ -> offerDraft(key, page.text("editor.unseen.unknown", key));
            case Note.Conflict _, Note.Renewed _, Note.GuardFailed _ ->
                offerDraft(key, page.text("editor.unseen.conflict", key));
            case Note.Failed _, Note.Recovered _, Note.Warned _, Note.LeaseGone _ ->
                offerDraft(key, page.text("editor.unseen.failed", key));
        }
    }

    @Override
    public void editedDuringCheck(TreePath key) {
        page.host().warn(page.text("editor.editedDuringCheck", key));
    }

    private void offerDraft(TreePath key, String message) {
        page.host()
                .advise(
                        message,
                        page.text("editor.unseen.open"),
                        () -> page.cluster().keys().reveal(key),
                        page.cluster()
                                .editor()
                                .stateProperty()
                                .map(state -> state.path().equals(Optional.of(key))));
    }

    @Override
    public void discarded(TreePath key, Runnable undo) {
        page.host()
                .toastWithAction(
                        page.text("editor.discarded", key),
                        page.text("editor.discarded.undo"),
                        () -> {
                            undo.run();
                            page.cluster().keys().reveal(key);
                            focusValue.run();
                        },
                        page.cluster().editor().draftKeysProperty().map(keys -> keys.contains(key)));
    }
}
