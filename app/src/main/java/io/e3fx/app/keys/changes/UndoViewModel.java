package io.e3fx.app.keys.changes;

import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.changes.OpenChange;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.app.session.connection.Ownership;
import io.e3fx.app.ui.Background;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.run.LogStore;
import io.e3fx.keyspace.run.Pass;
import io.e3fx.keyspace.run.RunSummary;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.Growth;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.LeftKeys;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.task.WrittenKeys;
import io.e3fx.keyspace.undo.Journal;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.JournalEntry;
import io.e3fx.keyspace.undo.JournalHolder;
import io.e3fx.keyspace.undo.JournalLimits;
import io.e3fx.keyspace.undo.JournaledKeys;
import io.e3fx.keyspace.undo.LoggedEntry;
import io.e3fx.keyspace.undo.OwnWrites;
import io.e3fx.keyspace.undo.UndoRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Tracks the changes made in this app, and undoes and redoes them. All features write keys through {@link #keys()}.
 * Confined to the FX thread.
 */
public final class UndoViewModel implements AutoCloseable {

    /** The confirmations and notifications of undo and redo. */
    public interface Prompts {
        /** Warns that the values to restore have lost their non-UTF-8 bytes, and proceeds only if the user confirms. */
        void confirmLostBytes(List<TreePath> keys, Runnable proceed);

        /** Confirms an undo or redo, or proceeds immediately if no confirmation is needed. */
        default void confirm(Direction direction, JournalEntry entry, Runnable proceed) {
            proceed.run();
        }

        /** Proceeds if the cluster has the space. Otherwise warns, and runs {@code anyway} if the user insists. */
        default void checkSpace(Growth growth, Runnable proceed, Runnable anyway) {
            proceed.run();
        }

        /** Reports the result of an undo or redo. */
        void showResult(Direction direction, JournalEntry entry, TaskReport report);

        /** Reports that too many tasks are running. */
        void showBusy();

        /** Reports that an entry cannot be undone yet, because it is {@linkplain JournalEntry#isBusy busy}. */
        default void showUnfinished(JournalEntry entry) {}

        /** Reports that there is nothing to undo or redo. */
        void showNothingToDo(Direction direction);
    }

    private final Background background;
    private final TasksViewModel tasks;
    private final JournalHolder journalHolder;
    private final JournaledKeys keys;
    private final OwnWrites own = new OwnWrites();
    private List<TreePath> lastMove = List.of();
    private final AtomicBoolean isPosted = new AtomicBoolean();
    private final ReadOnlyObjectWrapper<Journal> journal;
    private boolean isRunning;
    private boolean isMoving;

    /**
     * Creates a model with an empty journal.
     *
     * @param tasks runs undo and redo
     * @param silent receives, on the FX thread, the changes that watches do not report
     */
    public UndoViewModel(
            KeyAccess cluster,
            LogStore logs,
            TasksViewModel tasks,
            Background background,
            Scheduler clock,
            Consumer<? super Event> silent) {
        this.background = background;
        this.tasks = tasks;
        JournalLimits limits = JournalLimits.defaults();
        journalHolder = new JournalHolder(limits, logs, this::changed);
        journal = new ReadOnlyObjectWrapper<>(journalHolder.journal());
        keys = new JournaledKeys(
                cluster,
                journalHolder,
                limits,
                clock,
                event -> background
                        .mailbox()
                        .post(() -> silent.accept(
                                Event.of(cluster.locate(event.node().key()), event))),
                own);
    }

    /** Returns access to the cluster's keys that records every write in the journal. */
    public JournaledKeys keys() {
        return keys;
    }

    public ReadOnlyObjectProperty<Journal> journalProperty() {
        return journal.getReadOnlyProperty();
    }

    /**
     * If this app changed the key at the given revision, returns the activity that made the change. Returns empty if
     * another client made it.
     */
    public Optional<TaskLabel.Activity> ownActivity(TreePath key, long modRevision) {
        return own.activity(key.key(), modRevision);
    }

    /** Records a move before it starts, because its watch events can arrive before its responses. */
    public void noteMove(List<TreePath> sources, TreePath target) {
        lastMove = Stream.concat(sources.stream(), Stream.of(target))
                .map(TreePath::asPlainPath)
                .toList();
    }

    /** Records whether a move is running, so that some of its revisions may not be known yet. */
    public void setMoving(boolean isMoving) {
        this.isMoving = isMoving;
    }

    /** Whether a move, or the undo or redo of the latest one, may be what removed this key at this revision. */
    boolean mayHaveMoved(TreePath key, long modRevision) {
        boolean isInLastMove = lastMove.stream().anyMatch(key::isAtOrBelow);
        Optional<TaskLabel.Activity> activity = ownActivity(key, modRevision);
        if (activity.isEmpty()) {
            return isInLastMove && (isMoving || isRunning);
        }
        return switch (activity.get()) {
            case MOVE -> true;
            case UNDO, REDO -> isInLastMove;
            default -> false;
        };
    }

    /** Undoes the latest change, or redoes the most recently undone one. */
    public void undoOrRedoNext(Direction direction, Prompts prompts) {
        Journal now = journalHolder.journal();
        Optional<JournalEntry> next = direction == Direction.UNDO ? now.nextUndo() : now.nextRedo();
        next.ifPresentOrElse(
                entry -> undoOrRedo(entry.number(), direction, prompts), () -> prompts.showNothingToDo(direction));
    }

    /** Undoes or redoes an entry. Does nothing while another undo or redo is running. */
    public void undoOrRedo(long number, Direction direction, Prompts prompts) {
        undoOrRedo(number, direction, prompts, _ -> {});
    }

    /** Also passes on the report after it has been shown, if the task was started. */
    void undoOrRedo(long number, Direction direction, Prompts prompts, Consumer<TaskReport> then) {
        Optional<JournalEntry> entry = journalHolder.journal().entry(number);
        if (entry.filter(JournalEntry::isBusy).isPresent()) {
            prompts.showUnfinished(entry.get());
        } else if (!isRunning && entry.isPresent()) {
            prompts.confirm(direction, entry.get(), () -> undoOrRedo(entry.get(), direction, prompts, then));
        }
    }

    private void undoOrRedo(JournalEntry entry, Direction direction, Prompts prompts, Consumer<TaskReport> then) {
        if (isRunning) {
            return;
        }
        List<TreePath> corrupt =
                entry.corruptKeys(direction).stream().map(keys::locate).toList();
        if (corrupt.isEmpty()) {
            start(entry, direction, prompts, then);
        } else {
            prompts.confirmLostBytes(corrupt, () -> start(entry, direction, prompts, then));
        }
    }

    private void start(JournalEntry entry, Direction direction, Prompts prompts, Consumer<TaskReport> then) {
        TaskLabel.Activity activity = direction == Direction.UNDO ? TaskLabel.Activity.UNDO : TaskLabel.Activity.REDO;
        startIfItFits(
                entry.label().as(activity),
                entry.change(),
                Optional.empty(),
                entry.growth(direction),
                access -> new UndoRun(access, entry, direction),
                report -> {
                    prompts.showResult(direction, entry, report);
                    then.accept(report);
                },
                prompts);
    }

    /** Continues an interrupted or cancelled run. */
    void resume(LoggedEntry entry, Consumer<TaskReport> whenDone, Prompts prompts) {
        if (!isRunning && entry.log().summary().canContinue()) {
            startIfItFits(
                    entry.passLabel(),
                    entry.change(),
                    Optional.of(entry).filter(_ -> entry.summary().pass() == Pass.APPLY),
                    entry.summary().growth(entry.summary().pass()),
                    access -> access.continuation(entry),
                    whenDone,
                    prompts);
        }
    }

    private void startIfItFits(
            TaskLabel label,
            ChangeId entry,
            Optional<LoggedEntry> continued,
            Growth growth,
            Function<JournaledKeys, Job> work,
            Consumer<TaskReport> whenDone,
            Prompts prompts) {
        prompts.checkSpace(
                growth,
                () -> start(label, entry, continued, work, whenDone, prompts),
                () -> start(label, entry, continued, work.andThen(Job::ignoringQuota), whenDone, prompts));
    }

    private void start(
            TaskLabel label,
            ChangeId entry,
            Optional<LoggedEntry> continued,
            Function<JournaledKeys, Job> work,
            Consumer<TaskReport> whenDone,
            Prompts prompts) {
        isRunning = true;
        JournaledKeys tracked = keys.withOwnWrittenKeys();
        boolean isStarted = tasks.start(
                continued.isPresent() ? entry : background.gate().newChange(),
                entry,
                label,
                monitor -> work.apply(tracked.withRetries(monitor::isCancelled)).run(monitor),
                report -> ChangeResult.of(label, totals(report, continued), tracked.written()),
                report -> {
                    isRunning = false;
                    whenDone.accept(report);
                });
        if (!isStarted) {
            isRunning = false;
            prompts.showBusy();
        }
    }

    /** The line of a continued task counts its earlier passes too. */
    private static TaskReport totals(TaskReport report, Optional<LoggedEntry> continued) {
        if (continued.isEmpty() || report.isUncertain()) {
            return report;
        }
        TaskReport all = continued.get().log().summary().report();
        // The journal has no steps for the keys that were added after the preview.
        LeftKeys left = report.left().count() > all.left().count() ? report.left() : all.left();
        return new TaskReport(
                all.doneCount(), all.totalCount(), all.applied(), all.failures(), left, all.unknownCount(), all.end());
    }

    /** Completes the record of an interrupted task, once the cluster has shown which keys it wrote. */
    void logSettled(LoggedEntry entry) {
        RunSummary run = entry.log().summary();
        if (run.pass() != Pass.APPLY || run.phase() != RunSummary.Phase.INTERRUPTED) {
            return;
        }
        TaskLabel label = entry.label();
        OpenChange change = background.gate().log(entry.change(), ChangeKind.of(label.activity()), label.subject());
        background.execute(() -> change.accept(settled(entry, run.report())));
    }

    private static ChangeResult settled(LoggedEntry entry, TaskReport report) {
        WrittenKeys.Collector written = new WrittenKeys.Collector();
        try {
            entry.log().collectDone(written);
        } catch (UncheckedIOException _) {
            // The tab was closed meanwhile.
            return ChangeResult.of(ChangeResult.Outcome.UNKNOWN).labeled(entry.label());
        }
        return ChangeResult.of(entry.label(), report, written.collected());
    }

    /** Leaves an interrupted run as it is. It can be continued or undone until the tab is closed. */
    void dismiss(LoggedEntry entry) {
        background.execute(entry.log()::dismiss);
    }

    /** Adds the cluster's unfinished runs to the journal. A file that cannot be read is reported on the FX thread. */
    void recover(Ownership ownership, BiConsumer<Path, IOException> unreadable) {
        background.execute(() -> journalHolder.recover(
                addresses -> ownership.isOpenElsewhere(Origin.at(addresses)),
                (file, failure) -> background.mailbox().post(() -> unreadable.accept(file, failure))));
    }

    /** Replaces {@link #close} if a later model may take this one over. Otherwise it must still be closed in the end. */
    public void handOver() {
        background.execute(journalHolder.handOver());
    }

    /** Announces a possible {@link #takeOver}, before the first write. */
    public void follow(UndoViewModel earlier) {
        journalHolder.follow(earlier.journalHolder);
    }

    /** Takes the history of a model whose session had the same cluster. */
    public void takeOver(UndoViewModel earlier) {
        own.addAll(earlier.own);
        journalHolder.takeOver(earlier.journalHolder);
    }

    /** Deletes the old values of finished tasks. Call it before the running tasks are cancelled. */
    @Override
    public void close() {
        journalHolder.abandon();
        background.execute(journalHolder::close);
    }

    private void changed() {
        if (isPosted.compareAndSet(false, true)) {
            background.mailbox().post(() -> {
                isPosted.set(false);
                journal.set(journalHolder.journal());
            });
        }
    }
}
