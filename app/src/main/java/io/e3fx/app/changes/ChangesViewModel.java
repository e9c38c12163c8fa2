package io.e3fx.app.changes;

import io.e3fx.app.fx.Background;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.undo.Journal;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.JournalEntry;
import io.e3fx.keyspace.undo.JournalKeeper;
import io.e3fx.keyspace.undo.JournalLimits;
import io.e3fx.keyspace.undo.JournaledKeys;
import io.e3fx.keyspace.undo.OwnWrites;
import io.e3fx.keyspace.undo.UndoRun;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyAccess;
import io.e3fx.launcher.client.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Tracks the changes made in this app, and undoes and redoes them. All features write keys through {@link #keys()}.
 * Confined to the FX thread.
 */
public final class ChangesViewModel {

    /** The confirmations and notifications of undo and redo. */
    public interface Talk {
        /** Warns that the values to restore have lost their non-UTF-8 bytes, and proceeds only if the user confirms. */
        void askAboutLostBytes(List<Key> keys, Runnable goOn);

        /** Confirms an undo or redo, or proceeds immediately if no confirmation is needed. */
        default void askBefore(Direction direction, JournalEntry entry, Runnable goOn) {
            goOn.run();
        }

        /** Reports the result of an undo or redo. */
        void tell(Direction direction, JournalEntry entry, TaskReport report);

        /** Reports that too many tasks are running. */
        void tellBusy();

        /** Reports that there is nothing to undo or redo. */
        void tellNothing(Direction direction);
    }

    private final Background background;
    private final TasksViewModel tasks;
    private final JournalKeeper keeper;
    private final JournaledKeys keys;
    private final OwnWrites own = new OwnWrites();
    private final AtomicBoolean isPosted = new AtomicBoolean();
    private final ReadOnlyObjectWrapper<Journal> journal;
    private boolean isUnderWay;

    /**
     * Creates a model with an empty journal.
     *
     * @param tasks runs undo and redo
     * @param silent receives, on the FX thread, the changes that watches do not report
     */
    public ChangesViewModel(
            KeyAccess cluster,
            TasksViewModel tasks,
            Background background,
            Scheduler clock,
            Consumer<? super Event> silent) {
        this.background = background;
        this.tasks = tasks;
        JournalLimits limits = JournalLimits.defaults();
        keeper = new JournalKeeper(limits, this::changed);
        journal = new ReadOnlyObjectWrapper<>(keeper.journal());
        keys = new JournaledKeys(
                cluster, keeper, limits, clock, event -> background.mailbox().post(() -> silent.accept(event)), own);
    }

    /** Returns access to the cluster's keys that records every write in the journal. */
    public JournaledKeys keys() {
        return keys;
    }

    public ReadOnlyObjectProperty<Journal> journalProperty() {
        return journal.getReadOnlyProperty();
    }

    /**
     * Returns the activity of this app that changed the key at the given revision; absent for another client's change.
     */
    public Optional<TaskLabel.Activity> ownActivity(Key key, long modRevision) {
        return own.activity(key, modRevision);
    }

    /** Undoes the latest change, or redoes the most recently undone one. */
    public void takeNext(Direction direction, Talk talk) {
        Journal now = keeper.journal();
        Optional<JournalEntry> next = direction == Direction.UNDO ? now.nextUndo() : now.nextRedo();
        next.ifPresentOrElse(entry -> take(entry.number(), direction, talk), () -> talk.tellNothing(direction));
    }

    /** Undoes or redoes an entry. Does nothing while another undo or redo is running. */
    public void take(long number, Direction direction, Talk talk) {
        Optional<JournalEntry> entry = keeper.journal().entry(number);
        if (!isUnderWay && entry.isPresent()) {
            talk.askBefore(direction, entry.get(), () -> take(entry.get(), direction, talk));
        }
    }

    private void take(JournalEntry entry, Direction direction, Talk talk) {
        if (isUnderWay) {
            return;
        }
        List<Key> damaged = UndoRun.damaged(entry, direction);
        if (damaged.isEmpty()) {
            start(entry, direction, talk);
        } else {
            talk.askAboutLostBytes(damaged, () -> start(entry, direction, talk));
        }
    }

    private void start(JournalEntry entry, Direction direction, Talk talk) {
        TaskLabel.Activity activity = direction == Direction.UNDO ? TaskLabel.Activity.UNDO : TaskLabel.Activity.REDO;
        isUnderWay = true;
        boolean isStarted = tasks.start(
                new TaskLabel(activity, entry.label().subject()),
                monitor -> new UndoRun(keys.persistent(monitor::isCancelled), entry, direction).run(monitor),
                report -> {
                    isUnderWay = false;
                    talk.tell(direction, entry, report);
                });
        if (!isStarted) {
            isUnderWay = false;
            talk.tellBusy();
        }
    }

    private void changed() {
        if (isPosted.compareAndSet(false, true)) {
            background.mailbox().post(() -> {
                isPosted.set(false);
                journal.set(keeper.journal());
            });
        }
    }
}
