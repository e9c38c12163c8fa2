package io.e3fx.app.keys.changes;

import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import java.util.Optional;

/**
 * A running or finished operation on many keys. Immutable.
 *
 * @param entry the change whose journal entry it fills, undoes or redoes
 */
public record Task(ChangeId id, ChangeId entry, TaskLabel label, State state) {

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

    Optional<State.Running> progress() {
        return state instanceof State.Running running ? Optional.of(running) : Optional.empty();
    }

    Optional<TaskReport> report() {
        return state instanceof State.Finished(var report) ? Optional.of(report) : Optional.empty();
    }

    Task with(State next) {
        return new Task(id, entry, label, next);
    }
}
