package io.e3fx.keyspace.run;

import io.e3fx.keyspace.task.TaskLabel;

/** A pass over the steps of a {@link RunLog}. The names of the constants are stored. */
public enum Pass {
    /** Applies the steps for the first time. */
    APPLY,
    UNDO,
    REDO;

    /** Whether this pass writes a step that is in the given state. */
    public boolean takes(StepState state) {
        return state == source() || (this == UNDO && state == StepState.NOT_UNDONE);
    }

    /** The state of a step that this pass has not reached. */
    StepState source() {
        return switch (this) {
            case APPLY -> StepState.PENDING;
            case UNDO -> StepState.DONE;
            case REDO -> StepState.UNDONE;
        };
    }

    StepState applied() {
        return this == UNDO ? StepState.UNDONE : StepState.DONE;
    }

    StepState rejected() {
        return switch (this) {
            case APPLY -> StepState.SKIPPED;
            case UNDO -> StepState.NOT_UNDONE;
            case REDO -> StepState.UNDONE;
        };
    }

    /** Returns what the user knows this pass over the given task as. */
    public TaskLabel.Activity activity(TaskLabel task) {
        return switch (this) {
            case APPLY -> task.activity();
            case UNDO -> TaskLabel.Activity.UNDO;
            case REDO -> TaskLabel.Activity.REDO;
        };
    }
}
