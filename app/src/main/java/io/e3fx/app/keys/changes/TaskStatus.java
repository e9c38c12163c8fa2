package io.e3fx.app.keys.changes;

import io.e3fx.app.page.Banners;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.keyspace.task.ChangeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/** Shows the oldest running task in the status line, with its progress and Stop. Confined to the FX thread. */
final class TaskStatus {

    /** A shorter task would only flash. It also keeps a click that was meant for one task from stopping the next. */
    private static final Duration DELAY = Duration.ofMillis(400);

    private static final double MAX_TITLE_WIDTH = 320;

    private final Page page;
    private final TasksViewModel tasks;
    private final ChangeTexts texts;
    private final Latest delay;
    private final Label title = Nodes.truncating(Nodes.label("", "status-text"));
    private final ObjectProperty<Task.State.Running> progress = new SimpleObjectProperty<>(TaskProgress.ENDED);
    private final HBox view;
    private Optional<ChangeId> current = Optional.empty();

    TaskStatus(Page page, TasksViewModel tasks, ChangeTexts texts) {
        this.page = page;
        this.tasks = tasks;
        this.texts = texts;
        delay = new Latest(page.context().background());
        Controls ui = page.controls("tasks");
        Button stop = ui.button("stop", () -> current.ifPresent(tasks::cancel));
        view = ui.id("status", TaskProgress.of(progress, stop));
        title.setMaxWidth(MAX_TITLE_WIDTH);
        view.getChildren().addFirst(title);
        Nodes.show(view, false);
    }

    void addTo(Banners banners) {
        banners.addBeside(view);
        page.scope().add(delay::cancel);
        page.scope().onChange(this::update, tasks.tasks());
    }

    private void update() {
        List<Task> running =
                tasks.tasks().reversed().stream().filter(Task::isRunning).toList();
        Optional<Task> oldest = running.stream().findFirst();
        progress.set(oldest.flatMap(Task::progress).orElse(TaskProgress.ENDED));
        oldest.ifPresent(
                task -> title.setText(page.text("tasks.status", texts.task(task.label()), running.size() - 1)));
        if (oldest.map(Task::id).equals(current)) {
            return;
        }
        current = oldest.map(Task::id);
        Nodes.show(view, false);
        delay.cancel();
        if (current.isPresent()) {
            delay.run(DELAY, () -> true, _ -> Nodes.show(view, true));
        }
    }
}
