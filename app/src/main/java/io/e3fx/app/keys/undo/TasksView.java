package io.e3fx.app.keys.undo;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import java.util.Optional;
import javafx.collections.ListChangeListener;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.ProgressBar;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** Lists tasks with their progress and failures. */
public final class TasksView extends BorderPane implements AutoCloseable {

    private final TasksViewModel model;
    private final ChangeTexts texts;
    private final ListView<Task> tasks;
    private final ListView<TaskFailure> failures;
    private final Label outcome = Nodes.paragraph("", "footer-text");
    private final Button clear;
    private final EmptyState empty = new EmptyState();
    private final Subscriptions subscriptions = new Subscriptions();
    private long newest;
    private long selectedNumber;

    public TasksView(TasksViewModel model, ChangeTexts texts) {
        this.model = model;
        this.texts = texts;
        getStyleClass().add("tasks");
        Controls ui = texts.controls("tasks");
        tasks = ui.id("list", ui.named("accessible", new ListView<>(model.tasks())));
        tasks.setCellFactory(_ -> new TaskCell());
        tasks.setOnKeyPressed(press -> {
            if (Shortcuts.isDelete(press) || press.getCode() == KeyCode.ESCAPE) {
                selected().filter(Task::isRunning).ifPresent(task -> model.cancel(task.number()));
            }
        });
        failures = ui.list("failures", (cell, failure) -> {
            cell.setWrapText(true);
            cell.setPrefWidth(0);
            cell.setText(texts.key(failure.key()) + "\n" + texts.describeFailure(failure));
        });
        outcome.getStyleClass().add("task-outcome");
        VBox report = new VBox(outcome, failures);
        report.setMinWidth(240);
        VBox.setVgrow(failures, Priority.ALWAYS);

        setMinHeight(0);
        clear = ui.button("clear", Icon.CLOSE, model::clearFinished);
        empty.display(Icon.CHECK, texts.get("tasks.empty.title"), texts.get("tasks.empty.sentence"));
        setTop(Nodes.row("tool-head", Nodes.spacer(), clear));
        setCenter(new StackPane(Nodes.masterDetail(tasks, report, 0.5), empty));
        subscriptions.add(tasks.getSelectionModel().selectedItemProperty().subscribe(_ -> showReport()));
        // Listeners run in the order in which they were added. The selection model added its listener first, so
        // changed() sees a selection that already reflects the new list.
        ListChangeListener<Task> listener = _ -> changed();
        model.tasks().addListener(listener);
        subscriptions.add(() -> model.tasks().removeListener(listener));
        changed();
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    /** Selects the newest task, unless the user has selected an older one. */
    private void changed() {
        Nodes.show(empty, model.tasks().isEmpty());
        clear.setDisable(model.tasks().stream().allMatch(Task::isRunning));
        long newestNow =
                model.tasks().stream().mapToLong(Task::number).findFirst().orElse(0);
        long wanted = selectedNumber == newest ? newestNow : selectedNumber;
        newest = newestNow;
        if (selected().isEmpty() || selected().get().number() != wanted) {
            model.tasks().stream()
                    .filter(task -> task.number() == wanted)
                    .findFirst()
                    .ifPresentOrElse(tasks.getSelectionModel()::select, tasks.getSelectionModel()::selectFirst);
        }
        showReport();
    }

    private Optional<Task> selected() {
        return Optional.ofNullable(tasks.getSelectionModel().getSelectedItem());
    }

    private void showReport() {
        Optional<Task> task = selected();
        selectedNumber = task.map(Task::number).orElse(selectedNumber);
        Optional<TaskReport> report = task.map(Task::state)
                .filter(Task.State.Finished.class::isInstance)
                .map(state -> ((Task.State.Finished) state).report());
        outcome.setText(report.map(texts::report).orElse(task.isPresent() ? texts.get("tasks.working") : ""));
        if (!report.map(TaskReport::failures).equals(Optional.of(failures.getItems()))) {
            failures.getItems().setAll(report.map(TaskReport::failures).orElse(java.util.List.of()));
        }
        Nodes.show(failures, !failures.getItems().isEmpty());
    }

    /** Shows the title and progress of a task, with a cancel button. */
    private final class TaskCell extends ListCell<Task> {
        private final StackPane picture = new StackPane();
        private final Label title = Nodes.label("", "task-title");
        private final Label state = Nodes.label("", "footer-text");
        private final ProgressBar progress = new ProgressBar();
        private final Button cancel;
        private final HBox line;

        TaskCell() {
            setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
            progress.setMaxWidth(Double.MAX_VALUE);
            cancel = Nodes.iconButton(Icon.STOP, texts.get("tasks.cancel"), this::cancel, Styles.SMALL);
            VBox text = Nodes.grow(Nodes.column("task-text", title, progress, state));
            text.setMinWidth(0);
            line = Nodes.row("task-line", picture, text, cancel);
            setPrefWidth(0);
        }

        private void cancel() {
            if (getItem() != null) {
                model.cancel(getItem().number());
            }
        }

        @Override
        protected void updateItem(Task task, boolean isEmpty) {
            super.updateItem(task, isEmpty);
            if (isEmpty || task == null) {
                setGraphic(null);
                return;
            }
            title.setText(texts.task(task.label()));
            Nodes.show(progress, task.isRunning());
            Nodes.show(cancel, task.isRunning());
            switch (task.state()) {
                case Task.State.Running(int done, int total, boolean isCancelling) -> {
                    progress.setProgress(total == 0 ? ProgressBar.INDETERMINATE_PROGRESS : (double) done / total);
                    String running = total == 0 && done > 0 ? "tasks.logging" : "tasks.progress";
                    state.setText(isCancelling ? texts.get("tasks.ending") : texts.get(running, done, total));
                    cancel.setDisable(isCancelling);
                    picture.getChildren().setAll(new IconView(Icon.STARTING));
                }
                case Task.State.Finished(TaskReport report) -> {
                    state.setText(texts.report(report));
                    picture.getChildren().setAll(new IconView(report.isAllDone() ? Icon.CHECK : Icon.WARNING));
                }
            }
            setText(title.getText() + ", " + state.getText());
            setGraphic(line);
        }
    }
}
