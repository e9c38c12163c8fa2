package io.e3fx.app.keys.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.changes.ChangeLogs;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.value.ValueChoices;
import io.e3fx.client.transport.Environment;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.run.JournalFolder;
import io.e3fx.keyspace.tree.TtlRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class TtlDialogTest {

    private final List<Object> decided = new ArrayList<>();

    @Start
    void start(Stage stage) {
        Texts texts = Texts.load();
        Background background = new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run));
        PageContext context = new PageContext(
                background,
                texts,
                new FailureMessages(texts),
                Environment.SYSTEM,
                new JournalFolder(Path.of("target", "journal")),
                new ChangeLogs(Path.of("target", "changes"), Runnable::run),
                new ValueChoices());
        stage.setScene(new Scene(new Label("behind"), 400, 300));
        stage.show();
        TtlDialog.show(
                stage,
                List.of(TreePath.of("/a"), TreePath.of("/b")),
                true,
                true,
                background.gate(),
                Impact.BULK,
                context.texts(),
                (change, notice) -> decided.addAll(List.of(change, notice)));
    }

    @Test
    void setsTypedTtl(FxRobot robot) {
        robot.clickOn("#ttl-dialog-time").write("2 h").push(KeyCode.SHORTCUT, KeyCode.ENTER);
        assertThat(decided).containsExactly(new TtlRun.Change.To(Duration.ofHours(2)), TtlRun.Notice.NOTIFY);
    }

    @Test
    void extendsTtlWithoutNotifyingWatchers(FxRobot robot) {
        robot.clickOn("#ttl-dialog-extend").clickOn("#ttl-dialog-quiet");
        robot.clickOn("#ttl-dialog-time").write("90").clickOn("#dialog-action");
        assertThat(decided).containsExactly(new TtlRun.Change.Extend(Duration.ofSeconds(90)), TtlRun.Notice.QUIET);
    }

    @Test
    void removesTtlWithoutRequiringADuration(FxRobot robot) {
        robot.clickOn("#ttl-dialog-remove").clickOn("Remove 2 TTLs");
        assertThat(decided).containsExactly(new TtlRun.Change.Remove(), TtlRun.Notice.NOTIFY);
    }

    @Test
    void rejectsInvalidTtl(FxRobot robot) {
        robot.clickOn("#ttl-dialog-time").write("soon").push(KeyCode.SHORTCUT, KeyCode.ENTER);
        assertThat(decided).isEmpty();
        assertThat(robot.lookup("#dialog-problem").queryLabeled().getText()).isNotEmpty();
    }
}
