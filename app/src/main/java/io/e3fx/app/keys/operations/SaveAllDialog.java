package io.e3fx.app.keys.operations;

import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.keys.changes.DraftsCopy;
import io.e3fx.app.keys.editor.DraftConflicts;
import io.e3fx.app.keys.editor.DraftTransaction;
import io.e3fx.app.keys.editor.DraftTransaction.Preview;
import io.e3fx.app.keys.editor.DraftTransaction.Result;
import io.e3fx.app.keys.editor.EditorViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Retries;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.undo.JournaledKeys;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;

/** Shows the diff of each draft, and saves them in one transaction. */
public final class SaveAllDialog extends RequestDialog {

    private final Page page;
    private final Controls ui;
    private final DraftTransaction transaction;
    private final OperationCommands operations;
    private final Table<Preview> table;
    private final ChangeSummaries<Preview> summaries;
    private final Label warning;
    private boolean isClosed;

    /** Offers Save all if the keyspace has transactions. */
    public static void register(
            CommandTable commands, Page page, EditorViewModel editor, OperationCommands operations) {
        if (page.cluster().access().revisions().isEmpty()) {
            return;
        }
        commands.on(AppCommand.SAVE_ALL, () -> {
            DraftTransaction transaction =
                    new DraftTransaction(editor, page.context().background());
            // The last keystroke, which is only now applied, may have ended the only draft.
            if (!transaction.keys().isEmpty()) {
                new SaveAllDialog(page, editor, transaction, operations).show();
            }
        });
        commands.enableWhen(AppCommand.SAVE_ALL, editor.draftKeysProperty().map(keys -> !keys.isEmpty()));
    }

    private SaveAllDialog(
            Page page, EditorViewModel editor, DraftTransaction transaction, OperationCommands operations) {
        super(
                page.host().window(),
                Icon.SAVE,
                page.context().texts(),
                "saveAll",
                transaction.keys().size(),
                page.host().title(page.cluster()));
        this.page = page;
        this.transaction = transaction;
        this.operations = operations;
        ui = page.controls("saveAll");
        Background background = page.context().background();
        table = ui.table("drafts", "drafts");
        var source =
                new ChangeSummaries.Source<>(table::visibleRows, Preview::key, SaveAllDialog::valuesOf, table::redraw);
        summaries = new ChangeSummaries<>(source, Duration.ZERO, background, ui.texts());
        DraftConflicts conflicts = new DraftConflicts(editor, page.cluster().access(), background);
        table.keyColumn("key", 300, draft -> draft.key().toString()).column("change", 320, draft -> {
            String mark = conflicts.mark(draft.key(), ui.texts());
            return mark.isEmpty() ? summaries.of(draft).orElse("") : mark;
        });
        ComparisonView comparison = new ComparisonView(background, ui.texts()).in(this);
        comparison.omitSummary();
        scope().watch(
                        table.selectedProperty(),
                        selected -> selected.ifPresent(
                                draft -> comparison.show(draft.key().toString(), values(draft))));
        warning = ui.label("warning", "field-problem");
        append(message(ui.text("sentence")), warning, table, comparison);
        addStyleClass("save-all-dialog");
        ui.id("copy", addButton(page.text("differences.copy"), () -> DraftsCopy.copy(page, transaction)));
        writesThrough(page.gate(), Impact.ofKeys(transaction.keys().size()));
        denyWhen(page.availability().denial(Availability.Need.PUT));
        action().setDisable(true);
        scope().add(transaction.preview(this::showDrafts));
        scope().add(conflicts.subscribe(this::showConflicts));
        conflicts.refresh();
        onClosed(() -> {
            isClosed = true;
            summaries.close();
        });
    }

    private void showDrafts(List<Preview> drafts) {
        table.setRows(drafts);
        table.getSelectionModel().selectFirst();
        warning.setText(ui.texts()
                .join(drafts.stream()
                        .flatMap(draft -> draft.warning().map(found -> describe(draft.key(), found)).stream())));
        if (!warning.getText().isEmpty()) {
            markDestructive();
            action().setText(page.text("banner.saveAnyway"));
        }
        action().setDisable(false);
        transaction.check().ifPresent(this::showFailure);
    }

    /** A disabled action has no drafts yet, is being sent, or has said why it cannot be. */
    private void showConflicts() {
        table.redraw();
        if (!action().isDisabled()) {
            transaction.check().ifPresent(this::showFailure);
        }
    }

    private String describe(TreePath key, ValueWarning found) {
        return switch (found) {
            case ValueWarning.LostBytes _ -> ui.text("lostBytes", key);
            case ValueWarning.BrokenMessage _ -> ui.text("protobuf", key);
            case ValueWarning.Repeated(String path) -> ui.text("repeated", key, path);
            case ValueWarning.UnpairedBrace _ -> ui.text("brace", key);
            case ValueWarning.Broken broken -> ui.text("broken", key, page.text(broken.title()));
        };
    }

    @Override
    protected Node firstFocus() {
        return table;
    }

    @Override
    protected void send() {
        showError("");
        action().setDisable(true);
        List<TreePath> keys = transaction.keys();
        String subject = ui.text("subject", keys.getFirst(), keys.size() - 1);
        JournaledKeys entry = operations.newEntry(TaskLabel.Activity.WRITE, subject);
        transaction.send(entry, result -> {
            if (result instanceof Result.Saved) {
                close();
                operations.done(describe(result), entry.entryNumber());
            } else if (isClosed) {
                page.host().warn(describe(result));
            } else {
                showFailure(result);
            }
        });
    }

    private void showFailure(Result result) {
        showError(describe(result));
        // After any other failure, the drafts need the user's attention first.
        action().setDisable(!(result instanceof Result.Rejected));
    }

    private String describe(Result result) {
        return switch (result) {
            case Result.Saved(long revision) ->
                ui.text("done", transaction.keys().size(), revision);
            case Result.Blocked(var key, var obstacle) -> ui.text("blocked", ui.text("blocked." + obstacle, key));
            case Result.TooLarge _ -> ui.text("failed", ui.text("tooLarge"));
            case Result.Rejected(var failure) -> ui.text("failed", page.describe(failure));
            case Result.Unknown _ -> ui.text("unknown");
        };
    }

    private static Retries.Call<Optional<ChangeSummaries.Values>> valuesOf(Preview draft) {
        return () -> Optional.of(values(draft));
    }

    private static ChangeSummaries.Values values(Preview draft) {
        return new ChangeSummaries.Values(draft.key().key(), draft.before(), draft.after());
    }
}
