package io.e3fx.app.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.value.ValueChoices;
import io.e3fx.app.ui.value.ValueContext;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** Background work runs only when the test says so, which leaves the layout of the last keystroke pending. */
@ExtendWith(FxExtension.class)
@Tag("extended")
class LargeJsonEditingTest {

    private static final TreePath KEY = TreePath.of("/k");
    private static final String REST = "1,".repeat(20_000) + "1]";

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final Background background = new Background(work::add, new FxMailbox(Scheduler.SYSTEM, Runnable::run));
    private final EditorViewModel model =
            new EditorViewModel(new LiveReads(keys, background), kit.clock(), _ -> Optional.empty());
    private EditorView view;

    @Start
    void start(Stage stage) {
        ValueContext values = new ValueContext(Texts.load(), background, new ValueChoices());
        view = new EditorView(model, new NoActions(), values, Object::toString, new FakeOwnChanges());
        stage.setScene(new Scene(view, 700, 500));
        stage.show();
    }

    @BeforeEach
    void type(FxRobot robot) {
        keys.put("/k", "[" + REST);
        robot.interact(() -> {
            model.select(Optional.of(KEY));
            settle();
            model.edit();
            view.focus();
        });
        robot.push(KeyCode.RIGHT).write("7,");
    }

    @AfterEach
    void close(FxRobot robot) {
        robot.interact(view::close);
    }

    @Test
    void keysPressedDuringLayoutApplyInOrder(FxRobot robot) {
        keys.put("/next", "[" + REST);
        robot.interact(() -> {
            settle();
            view.value().setOnTyping(model::edit);
            model.select(Optional.of(TreePath.of("/next")));
            work.remove().run();
            view.focus();
        });
        robot.push(KeyCode.RIGHT).write("8,");
        robot.interact(model::save).interact(this::settle);
        assertThat(keys.value("/next")).contains("[8," + REST);
    }

    @Test
    void saveHasLastKeystroke(FxRobot robot) {
        robot.interact(model::save).interact(this::settle);
        assertThat(keys.value("/k")).contains("[7," + REST);
    }

    @Test
    void switchingKeysKeepsLastKeystroke(FxRobot robot) {
        robot.interact(() -> model.select(Optional.empty()));
        assertThat(drafts()).containsExactly("[7," + REST);
    }

    @Test
    void closingKeepsLastKeystroke(FxRobot robot) {
        assertThat(drafts().getFirst()).startsWith("[7,\n");
        robot.interact(view::close);
        assertThat(drafts()).containsExactly("[7," + REST);
    }

    @Test
    void typingContinuesAfterShowAsStored(FxRobot robot) {
        EditorView editor = robot.lookup(".editor").queryAs(EditorView.class);
        robot.interact(() -> editor.setBottom(editor.value().parts().view()));
        FxExtension.flush();
        robot.clickOn("#value-display").clickOn("As stored").write("9");
        assertThat(drafts().getFirst()).contains("9", "7,").doesNotContain("\n");
    }

    private List<String> drafts() {
        return model.draftsProperty().get().values().stream()
                .map(draft -> draft.text().text())
                .toList();
    }

    private void settle() {
        while (!work.isEmpty()) {
            work.remove().run();
        }
    }
}
