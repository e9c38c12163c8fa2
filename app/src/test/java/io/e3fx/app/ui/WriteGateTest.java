package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;

@ExtendWith(FxExtension.class)
@Tag("extended")
class WriteGateTest {

    private final Background background = new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run));
    private final WriteGate gate = background.gate();
    private final List<String> events = new ArrayList<>();

    @BeforeEach
    void markAsProduction(FxRobot robot) {
        robot.interact(() -> {
            Stage stage = new Stage();
            stage.setScene(new Scene(new StackPane(), 600, 400));
            stage.show();
            gate.setProduction(
                    Optional.of(new WriteGate.Production(() -> "shop", Optional.empty(), () -> stage, Texts.load())));
        });
    }

    @AfterEach
    void closeWindows(FxRobot robot) {
        robot.interact(() -> List.copyOf(Window.getWindows()).reversed().forEach(Window::hide));
    }

    @Test
    void writeThatDeclaresNothingAsksEachTime(FxRobot robot) {
        robot.interact(this::write);
        assertThat(events).isEmpty();
        press(robot, "#dialog-action");
        robot.interact(this::write);
        press(robot, "#dialog-cancel");
        assertThat(events).containsExactly("sent", "Cancelled. Nothing was sent.");
    }

    @Test
    void consentForOneKeyDoesNotCoverABulkChange(FxRobot robot) {
        robot.interact(() -> gate.confirm(Impact.ONE_KEY, "one", () -> gate.confirm(Impact.BULK, "all", this::write)));
        press(robot, "#dialog-action");
        press(robot, "#dialog-action");
        assertThat(events).isEmpty();
        robot.interact(
                () -> robot.lookup("#production-word").queryTextInputControl().setText("production"));
        press(robot, "#dialog-action");
        assertThat(events).containsExactly("sent");
    }

    @Test
    void clusterNamedProductionIsNotCalledSoTwice(FxRobot robot) {
        Window owner = robot.listWindows().getLast();
        var cluster = new WriteGate.Production(() -> "production v3", Optional.empty(), () -> owner, Texts.load());
        robot.interact(() -> {
            gate.setProduction(Optional.of(cluster));
            gate.confirm(Impact.ONE_KEY, "one", this::write);
        });

        assertThat(cluster.line()).isEqualTo("Changes here go to production v3.");
        assertThat(robot.lookup("Save this change to production v3?").tryQuery())
                .isPresent();
    }

    @Test
    void otherClustersAreNotAsked(FxRobot robot) {
        robot.interact(() -> {
            gate.setProduction(Optional.empty());
            gate.confirm(Impact.BULK, "all", this::write);
        });
        assertThat(events).containsExactly("sent");
    }

    private void write() {
        background.change(() -> events.add("sent"), _ -> {}, failure -> events.add(failure.details()));
    }

    private static void press(FxRobot robot, String button) {
        robot.interact(() -> robot.lookup(button).queryButton().fire());
    }
}
