package io.e3fx.app.keys.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.copyas.RequestText.Program;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.run.LogFile;
import io.e3fx.keyspace.undo.Change;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.LoggedEntry;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.scene.Scene;
import javafx.scene.control.TableView;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class ChangesViewTest implements ChangesView.Actions {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final Background background = new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run));
    private final UndoViewModel model = new UndoViewModel(
            new KitKeys(kit, ApiVersion.V3),
            LogFile::temporary,
            new TasksViewModel(background, Optional::empty),
            background,
            kit.clock(),
            _ -> {});
    private final List<String> taken = new ArrayList<>();
    private ChangesView view;

    @Start
    void start(Stage stage) {
        Texts texts = Texts.load();
        view = new ChangesView(
                model,
                new ChangeTexts(texts, new FailureMessages(texts), TreePath.SLASH),
                this,
                new ComparisonView(background, texts));
        stage.setScene(new Scene(view, 900, 300));
        stage.show();
    }

    @AfterEach
    void close(FxRobot robot) {
        robot.interact(view::close);
    }

    @Test
    void undoDefaultsToNewestChange(FxRobot robot) {
        change(robot, 40);
        robot.clickOn("#changes-undo");
        assertThat(taken).containsExactly("/k40 UNDO");
    }

    @Test
    void undoAppliesToSelectedEntryEvenAfterNewerChanges(FxRobot robot) {
        change(robot, 3);
        robot.interact(() -> table(robot).getSelectionModel().select(1));
        change(robot, 1);
        robot.clickOn("#changes-undo");
        assertThat(taken).containsExactly("/k2 UNDO");
    }

    @Override
    public void undoOrRedo(long number, Direction direction) {
        String key = model.journalProperty()
                .get()
                .entry(number)
                .orElseThrow()
                .label()
                .subject();
        taken.add(key + " " + direction);
    }

    @Override
    public void undoOrRedoNext(Direction direction) {}

    @Override
    public void open(Change change) {}

    @Override
    public void copyValue(Bytes value) {}

    @Override
    public void copyAs(Write request, Program program) {}

    private void change(FxRobot robot, int count) {
        robot.interact(() -> {
            int before = model.journalProperty().get().entries().size();
            IntStream.rangeClosed(before + 1, before + count)
                    .forEach(i -> model.keys().create(Key.of("/k" + i), Bytes.of(""), Ttl.NONE));
        });
    }

    private static TableView<?> table(FxRobot robot) {
        return robot.lookup("#changes-table").queryTableView();
    }

    @Override
    public void resume(LoggedEntry entry) {}
}
