package io.e3fx.keyspace.undo;

import io.e3fx.client.Key;
import io.e3fx.client.kv.EventType;
import io.e3fx.keyspace.disk.LazyList;
import io.e3fx.keyspace.run.RunLog;
import io.e3fx.keyspace.run.RunSummary;
import io.e3fx.keyspace.run.RunSummary.Phase;
import io.e3fx.keyspace.run.Step;
import io.e3fx.keyspace.run.StepState;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.Growth;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.undo.Journal.Direction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The entry of a v3 task, whose keys and values are on disk. Only its items show later changes of the log. */
public record LoggedEntry(long number, RunLog log, RunSummary summary) implements JournalEntry {
    @Override
    public ChangeId change() {
        return log.change();
    }

    @Override
    public TaskLabel label() {
        return summary.label();
    }

    /** Returns the label of the task that ran the latest pass. */
    public TaskLabel passLabel() {
        return label().as(summary.pass().activity(label()));
    }

    @Override
    public List<Item> items() {
        int width = summary.editsPerStep();
        int size = width * summary.count(_ -> true);
        return new LazyList<>(size, index -> item(index / width, index % width));
    }

    private Item item(int step, int position) {
        Step.Edit edit = log.step(step).edits().get(position);
        long revision = log.state(step) == StepState.UNDONE ? 0 : log.revision(step);
        Change change = new Change(
                at(),
                edit.write().isDelete() ? EventType.DELETE : EventType.PUT,
                edit.write().key(),
                edit.before().map(entry -> entry),
                edit.after(revision, log.grantedLease(step)).map(entry -> entry),
                revision,
                Optional.empty());
        return new Item(change, step + 1L, log.isOpen(step) ? State.UNKNOWN : state(log.state(step)));
    }

    private static State state(StepState state) {
        return switch (state) {
            case PENDING, SKIPPED -> State.NOT_APPLIED;
            case DONE -> State.DONE;
            case UNDONE -> State.UNDONE;
            case NOT_UNDONE -> State.REJECTED;
            case UNPROVABLE -> State.UNKNOWN;
        };
    }

    @Override
    public int stepCount() {
        return summary.changedCount();
    }

    @Override
    public Instant at() {
        return summary.at();
    }

    @Override
    public boolean hasAny(State state) {
        return summary.count(each -> state(each) == state) > 0;
    }

    @Override
    public boolean isUndoable() {
        return stepCount() > 0;
    }

    @Override
    public boolean isBusy() {
        return summary.phase() == Phase.RUNNING || summary.phase() == Phase.UNSETTLED;
    }

    /** Whether the run has ended without a change, so that the journal does not need it. */
    boolean isVoid() {
        return stepCount() == 0 && !summary.isUnfinished();
    }

    @Override
    public int keyCount(Direction direction) {
        return summary.editsPerStep() * summary.count(direction.pass()::takes);
    }

    @Override
    public List<Key> firstKeys(Direction direction) {
        return summary.firstKeys().entrySet().stream()
                .filter(keys -> direction.pass().takes(keys.getKey()))
                .flatMap(keys -> keys.getValue().stream())
                .toList();
    }

    @Override
    public boolean onlyDeletes(Direction direction) {
        return summary.onlyDeletes(direction.pass());
    }

    @Override
    public Growth growth(Direction direction) {
        return summary.growth(direction.pass());
    }

    @Override
    public KeyTally tally(Direction direction) {
        return summary.planned(direction.pass());
    }
}
