package io.e3fx.app.keys.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.task.WrittenKeys;
import java.util.List;
import java.util.Optional;
import javafx.scene.Scene;
import javafx.scene.control.ListView;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class TasksViewTest {

    private final TasksViewModel model = new TasksViewModel(
            new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run)), Optional::empty);
    private TasksView view;

    @Start
    void start(Stage stage) {
        Texts texts = Texts.load();
        view = new TasksView(model, new ChangeTexts(texts, new FailureMessages(texts), TreePath.SLASH));
        stage.setScene(new Scene(view, 900, 300));
        stage.show();
    }

    @AfterEach
    void close(FxRobot robot) {
        robot.interact(view::close);
    }

    @Test
    void selectsNewestTaskUnlessUserSelectedAnother(FxRobot robot) {
        begin(robot, "/a");
        begin(robot, "/b");
        assertThat(selected(robot)).isEqualTo("/b");
        robot.interact(() -> list(robot).getSelectionModel().select(1));
        begin(robot, "/c");
        assertThat(selected(robot)).isEqualTo("/a");
    }

    private void begin(FxRobot robot, String subject) {
        TaskReport done =
                new TaskReport(1, 1, KeyTally.of(KeyTally.Effect.CREATE, 1), List.of(), TaskReport.End.COMPLETE);
        robot.interact(() -> {
            model.start(new TaskLabel(TaskLabel.Activity.COPY, subject), 0, _ -> done, () -> WrittenKeys.NONE, _ -> {});
        });
    }

    private static String selected(FxRobot robot) {
        return list(robot).getSelectionModel().getSelectedItem().label().subject();
    }

    private static ListView<Task> list(FxRobot robot) {
        return robot.lookup("#tasks-list").queryListView();
    }
}
