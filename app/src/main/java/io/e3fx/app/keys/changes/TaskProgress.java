package io.e3fx.app.keys.changes;

import io.e3fx.app.ui.Nodes;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;

/** The progress bar of a running task, its percentage and its Stop button. */
final class TaskProgress {

    /** Stands in for a task that has just ended. */
    static final Task.State.Running ENDED = new Task.State.Running(0, 0, true);

    private static final double PERCENT_WIDTH = 40;

    private TaskProgress() {}

    static HBox of(ObservableValue<Task.State.Running> state, Button stop) {
        ProgressBar bar = new ProgressBar();
        bar.setMouseTransparent(true);
        bar.progressProperty().bind(state.map(TaskProgress::share));
        Label percent = Nodes.label("");
        percent.textProperty()
                .bind(bar.progressProperty()
                        .map(part -> part.doubleValue() < 0 ? "" : (int) (100 * part.doubleValue()) + "%"));
        percent.setMinWidth(PERCENT_WIDTH);
        stop.disableProperty().bind(state.map(Task.State.Running::isCancelling));
        return Nodes.row("task-line", bar, percent, Nodes.unshrinkable(stop));
    }

    private static double share(Task.State.Running task) {
        if (task.totalCount() > 0) {
            return (double) task.doneCount() / task.totalCount();
        }
        // An indeterminate bar is animated, even while it is hidden.
        return task.isCancelling() ? 0 : ProgressBar.INDETERMINATE_PROGRESS;
    }
}
