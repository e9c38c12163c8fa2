package io.e3fx.app.keys.changes;

import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;

/**
 * A running or finished operation on many keys. Immutable.
 *
 * @param number increases with each task
 * @param entry the number of the journal entry that it fills; 0 for an undo or redo
 */
public record Task(long number, long entry, TaskLabel label, State state) {

    public sealed interface State {
        /**
         * The task is in progress.
         *
         * @param totalCount the total number of steps; 0 while unknown, in which case the count is that of the logged keys
         * @param isCancelling whether cancellation was requested
         */
        record Running(int doneCount, int totalCount, boolean isCancelling) implements State {}

        record Finished(TaskReport report) implements State {}
    }

    public boolean isRunning() {
        return state instanceof State.Running;
    }

    Task with(State next) {
        return new Task(number, entry, label, next);
    }
}
