package io.e3fx.app.changes;

import io.e3fx.app.page.Page;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskLabel.Activity;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.JournalEntry;
import io.e3fx.keyspace.undo.UndoRun;
import io.e3fx.launcher.client.Key;
import java.util.List;

/** Runs undo and redo for one cluster, with their confirmations and notifications. Confined to the FX thread. */
public final class UndoCommands implements ChangesViewModel.Talk {

    private final Page page;
    private final ChangesViewModel changes;
    private final ChangeTexts texts;

    public UndoCommands(Page page, ChangesViewModel changes) {
        this.page = page;
        this.changes = changes;
        texts = new ChangeTexts(page.context().texts(), page.context().sentences());
    }

    /** Undoes or redoes the journal entry with the given number. */
    public void take(long number, Direction direction) {
        changes.take(number, direction, this);
    }

    /** Undoes the latest change, or redoes the most recently undone one. */
    void takeNext(Direction direction) {
        changes.takeNext(direction, this);
    }

    @Override
    public void askAboutLostBytes(List<Key> damaged, Runnable goOn) {
        new LostBytesDialog(page.host().window(), damaged, page.context().texts(), goOn).show();
    }

    @Override
    public void askBefore(Direction direction, JournalEntry entry, Runnable goOn) {
        Activity activity = direction == Direction.UNDO ? Activity.UNDO : Activity.REDO;
        if (!page.safeguard().mayWrite()) {
            return;
        }
        if (entry.single().isPresent()) {
            goOn.run();
        } else {
            page.safeguard()
                    .sure(
                            texts.confirmation(
                                    new TaskLabel(activity, texts.task(entry.label())),
                                    UndoRun.tally(entry, direction)),
                            goOn);
        }
    }

    @Override
    public void tell(Direction direction, JournalEntry entry, TaskReport report) {
        String what = entry.single().isPresent() ? entry.label().subject() : texts.task(entry.label());
        if (report.isAllDone()) {
            String done = page.text(direction == Direction.UNDO ? "changes.undone" : "changes.redone", what);
            page.host().toast(entry.single().isPresent() ? done : page.text("tasks.told", done, texts.report(report)));
        } else if (report.totalCount() == 1 && report.failures().size() == 1) {
            tell(what, report.failures().getFirst());
        } else {
            page.host().warn(page.text("changes.notTaken", what, texts.report(report)));
        }
    }

    private void tell(String what, TaskFailure failure) {
        String sentence = page.text("changes.notTaken", what, texts.trouble(failure));
        if (failure instanceof TaskFailure.Changed changed) {
            page.host()
                    .warn(
                            sentence,
                            page.text("changes.conflict.show"),
                            () -> new ChangedDialog(
                                            page.host().window(),
                                            changed,
                                            page.context(),
                                            () -> page.cluster().keys().reveal(changed.key()))
                                    .show());
        } else {
            page.host().warn(sentence);
        }
    }

    @Override
    public void tellBusy() {
        page.host().warn(page.text("tasks.busy"));
    }

    @Override
    public void tellNothing(Direction direction) {
        page.host().toast(page.text(direction == Direction.UNDO ? "changes.nothingToUndo" : "changes.nothingToRedo"));
    }
}
