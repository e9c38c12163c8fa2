package io.e3fx.app.ui;

import static io.e3fx.app.ui.Keystrokes.pressed;
import static io.e3fx.app.ui.Keystrokes.typed;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Scene;
import javafx.scene.control.TextField;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class PromptQueueTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private TextField field;
    private Stage main;

    @Start
    void start(Stage stage) {
        main = stage;
        field = new TextField();
        stage.setScene(new Scene(new StackPane(field), 300, 100));
        stage.show();
        field.requestFocus();
    }

    @Test
    void promptWaitsForAPauseInTypingOrForEnter(FxRobot robot) {
        List<String> shown = new ArrayList<>();
        FxMailbox mailbox = FxExtension.mailbox(kit.clock());
        PromptQueue queue = FxExtension.onFx(() -> new PromptQueue(main, mailbox));
        robot.interact(() -> {
            field.fireEvent(typed("a"));
            queue.add(this, _ -> false, _ -> shown.add("withdrawn")).unsubscribe();
            var _ = queue.add(this, _ -> false, _ -> shown.add("background"));
        });
        kit.clock().advance(Duration.ofSeconds(2));
        robot.interact(() -> field.fireEvent(Keystrokes.composed("", "ni")));
        kit.clock().advance(Duration.ofSeconds(2));
        FxExtension.flush();
        assertThat(shown).isEmpty();

        kit.clock().advance(Duration.ofSeconds(2));
        FxExtension.flush();
        assertThat(shown).containsExactly("background");

        robot.interact(() -> {
            Stream.of(typed("b"), pressed("ENTER")).forEach(field::fireEvent);
            var _ = queue.add(this, _ -> false, _ -> shown.add("requested"));
            queue.close();
        });
        assertThat(shown).containsExactly("background", "requested");
    }
}
