package io.e3fx.app.keys.changes;

import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.run.RunSummary;
import io.e3fx.keyspace.task.Growth;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskLabel.Activity;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.undo.Change;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.JournalEntry;
import io.e3fx.keyspace.undo.LoggedEntry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.beans.value.ObservableValue;

/** Runs undo and redo for one cluster, with their confirmations and notifications. Confined to the FX thread. */
public final class UndoCommands implements UndoViewModel.Prompts {

    private final Page page;
    private final UndoViewModel changes;
    private final ChangeTexts texts;
    private boolean isClosed;

    public UndoCommands(Page page, UndoViewModel changes) {
        this.page = page;
        this.changes = changes;
        page.scope().add(() -> isClosed = true);
        texts = new ChangeTexts(page.context(), page.session());
    }

    /** Undoes or redoes the journal entry with the given number. */
    public void undoOrRedo(long number, Direction direction) {
        changes.undoOrRedo(number, direction, this);
    }

    /** Undoes or redoes the entries in their order, after one question. Stops after a task that has not run to its end. */
    void undoOrRedo(List<JournalEntry> entries, Direction direction) {
        if (entries.size() == 1) {
            undoOrRedo(entries.getFirst().number(), direction);
            return;
        }
        KeyTally total = entries.stream().map(entry -> entry.tally(direction)).reduce(KeyTally.NONE, KeyTally::plus);
        String what = page.text(
                "tasks.summary",
                page.text("changes.several." + direction, entries.size()),
                page.text("report.done", total.plannedText(page.context().texts())));
        List<String> titles = entries.stream().map(texts::title).toList();
        page.gate()
                .confirm(
                        Impact.BULK,
                        "review.undo",
                        what,
                        titles,
                        titles.size(),
                        () -> runInTurn(entries, direction, page.gate().consent()));
    }

    private void runInTurn(List<JournalEntry> entries, Direction direction, Executor consent) {
        List<JournalEntry> rest = entries.subList(1, entries.size());
        changes.undoOrRedo(entries.getFirst().number(), direction, this, report -> {
            boolean hasEnded = report.end() == TaskReport.End.COMPLETE && !report.isUncertain();
            if (hasEnded && !rest.isEmpty() && !isClosed) {
                consent.execute(() -> runInTurn(rest, direction, consent));
            }
        });
    }

    /** Whether the journal entry with the given number has been undone, at least in part. */
    public ObservableValue<Boolean> undone(long number) {
        return changes.journalProperty()
                .map(journal -> journal.entry(number)
                        .filter(entry -> entry.hasAny(JournalEntry.State.UNDONE))
                        .isPresent());
    }

    /** Continues an interrupted or cancelled run, after the same checks as for any change. */
    void resume(LoggedEntry entry) {
        RunSummary run = entry.summary();
        if (page.safeguard().allows(run.onlyDeletes(run.pass()) ? Need.DELETE : Need.PUT)) {
            page.gate()
                    .confirm(
                            Impact.BULK,
                            texts.confirmation(entry.passLabel(), run.planned(run.pass())),
                            () -> changes.resume(entry, report -> showResumed(entry, report), this));
        }
    }

    private void showResumed(LoggedEntry entry, TaskReport report) {
        String message = texts.result(entry.passLabel(), report);
        if (report.isAllDone()) {
            page.host().toast(message);
        } else {
            texts.showIncomplete(message, report, page.host());
        }
    }

    /** Undoes the latest change, or redoes the most recently undone one. */
    void undoOrRedoNext(Direction direction) {
        changes.undoOrRedoNext(direction, this);
    }

    /** Whether the cluster's state allows the undo or redo of the journal entry with the given number. */
    public boolean allows(long number, Direction direction) {
        return !isClosed
                && denial(changes.journalProperty().get().entry(number), direction)
                        .isEmpty();
    }

    Optional<String> denial(Optional<JournalEntry> entry, Direction direction) {
        return page.availability()
                .denial(entry.map(found -> need(found, direction)).orElse(Need.PUT))
                .getValue();
    }

    /**
     * Returns {@code DELETE} if a NOSPACE alarm is active and the undo or redo only deletes keys, which that alarm
     * allows. Otherwise returns {@code PUT}. The alarm is checked first, to avoid scanning a large journal entry
     * needlessly.
     */
    private Need need(JournalEntry entry, Direction direction) {
        return page.availability().isOutOfSpace() && entry.onlyDeletes(direction) ? Need.DELETE : Need.PUT;
    }

    @Override
    public void confirmLostBytes(List<TreePath> corrupt, Runnable proceed) {
        page.form(Icon.WARNING, "changes.lost", corrupt.size())
                .destructive()
                .add(RequestDialog.paths(corrupt, page.context().texts()))
                .continuing(page.gate())
                .confirm(proceed);
    }

    @Override
    public void confirm(Direction direction, JournalEntry entry, Runnable proceed) {
        Activity activity = direction == Direction.UNDO ? Activity.UNDO : Activity.REDO;
        if (!page.safeguard().allows(need(entry, direction))) {
            return;
        }
        String what = texts.confirmation(new TaskLabel(activity, texts.title(entry)), entry.tally(direction));
        char separator = page.session().access().separator();
        List<String> keys = entry.firstKeys(direction).stream()
                .map(key -> key.toString(separator))
                .toList();
        String question = direction == Direction.UNDO ? "review.undo" : "review.redo";
        Impact impact = impact(entry, direction);
        Optional<Change> edit = onlyEdit(entry);
        if (edit.isPresent()) {
            page.gate().confirm(impact, question, form -> addDiff(form, what, edit.get(), direction), proceed);
        } else {
            page.gate().confirm(impact, question, what, keys, entry.keyCount(direction), proceed);
        }
    }

    /** The entry's change, if it has only replaced one value. */
    private static Optional<Change> onlyEdit(JournalEntry entry) {
        if (entry instanceof LoggedEntry || entry.items().size() != 1) {
            return Optional.empty();
        }
        return Optional.of(entry.items().getFirst().change())
                .filter(change -> change.kind() == Change.Kind.VALUE_CHANGED);
    }

    /** My changes shows the change as it was made, which is the reverse of what its undo writes. */
    private void addDiff(Form form, String what, Change edit, Direction direction) {
        Bytes before = edit.before().flatMap(Stored::value).orElse(Bytes.EMPTY);
        Bytes after = edit.after().flatMap(Stored::value).orElse(Bytes.EMPTY);
        ComparisonView comparison =
                new ComparisonView(page.context().background(), page.context().texts());
        comparison.show(
                page.cluster().access().display(edit.key()),
                direction == Direction.UNDO
                        ? page.context().decrypted(edit.key(), after, before)
                        : page.context().decrypted(edit.key(), before, after));
        form.add(Nodes.paragraph(what, "dialog-path"));
        comparison.addTo(form).focusingCancel().withoutDefaultButton();
    }

    /** An undo or redo asks no more than its change did. */
    private static Impact impact(JournalEntry entry, Direction direction) {
        KeyTally tally = entry.tally(direction);
        if (entry.label().activity() == Activity.REQUEST && entry.keyCount(direction) > 1) {
            // A typed put and delete only look like a move.
            return Impact.BULK;
        }
        if (entry.stepCount() == 1 && tally.count(KeyTally.Effect.DELETE_TREE) == 0) {
            // Undoing a move onto an existing key writes two keys.
            return Impact.ONE_KEY;
        }
        return Impact.of(tally);
    }

    @Override
    public void showResult(Direction direction, JournalEntry entry, TaskReport report) {
        String subject = entry.items().size() == 1 ? onlyKey(entry, direction) : texts.task(entry.label());
        if (report.isAllDone()) {
            String done = page.text(direction == Direction.UNDO ? "changes.undone" : "changes.redone", subject);
            page.host()
                    .toast(entry.items().size() == 1 ? done : page.text("tasks.summary", done, texts.report(report)));
        } else if (hasOnlyFailedItself(report)) {
            showResult(subject, report.failures().getFirst());
        } else {
            String task =
                    texts.task(new TaskLabel(direction == Direction.UNDO ? Activity.UNDO : Activity.REDO, subject));
            texts.showIncomplete(page.text("tasks.summary", task, texts.report(report)), report, page.host());
        }
    }

    /** The subject of a task, such as an import, may be a directory or a file even if it has changed only one key. */
    private String onlyKey(JournalEntry entry, Direction direction) {
        return entry.firstKeys(direction).stream()
                .findFirst()
                .map(texts::key)
                .orElse(entry.label().subject());
    }

    /** An added key is not the subject, but what keeps its v2 directory. */
    private static boolean hasOnlyFailedItself(TaskReport report) {
        boolean hasOneFailedStep = report.totalCount() == 1 && report.failures().size() == 1;
        return hasOneFailedStep && !(report.failures().getFirst() instanceof TaskFailure.Added);
    }

    private void showResult(String subject, TaskFailure failure) {
        String message = page.text("changes.notApplied", subject, texts.describeFailure(failure));
        if (failure instanceof TaskFailure.Unsuccessful(var _, WriteOutcome.Conflict conflict, var wanted)) {
            page.host()
                    .warn(
                            message,
                            page.text("changes.conflict.show"),
                            () -> ChangedDialog.show(page, conflict, wanted));
        } else {
            page.host().warn(message);
        }
    }

    @Override
    public void checkSpace(Growth growth, Runnable proceed, Runnable anyway) {
        page.safeguard().beforeWriting(growth, proceed, anyway);
    }

    @Override
    public void showBusy() {
        page.host().warn(page.text("tasks.busy"));
    }

    @Override
    public void showNothingToDo(Direction direction) {
        page.host().toast(page.text(direction == Direction.UNDO ? "changes.nothingToUndo" : "changes.nothingToRedo"));
    }

    @Override
    public void showUnfinished(JournalEntry entry) {
        page.host().warn(page.text("changes.unfinished", texts.task(entry.label())));
    }
}
