package io.e3fx.app.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.maintenance.FakeMaintenance;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.launcher.cluster.process.ProcessState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class MemberButtonsTest {

    private MemberButtons buttons;
    private Stage stage;

    @Start
    void start(Stage shared) {
        Texts texts = Texts.load();
        buttons = new MemberButtons("etcd1", List::of, (_, _) -> {}, texts);
        stage = new Stage();
        stage.setScene(new Scene(buttons, 400, 200));
        stage.show();
    }

    @AfterEach
    void close(FxRobot robot) {
        robot.interact(stage::hide);
    }

    @Test
    void stopAndKillButtonsDoNotTakePositionOrFocusOfStartButton(FxRobot robot) {
        robot.interact(() -> {
            show(new ProcessState.Stopped());
            buttons.lookup("#start-etcd1").requestFocus();
            Bounds start = bounds("#start-etcd1");

            show(new ProcessState.Starting(1));

            assertThat(List.of(bounds("#stop-etcd1"), bounds("#kill-etcd1")))
                    .noneMatch(button -> button.contains(start.getCenterX(), start.getCenterY()));
            assertThat(stage.getScene().getFocusOwner().getId()).isEqualTo("menu-etcd1");
        });
    }

    private void show(ProcessState process) {
        buttons.show(
                new MembersViewModel.Card(
                        FakeMaintenance.member(1, ObservedState.DOWN),
                        Optional.of(process),
                        Optional.empty(),
                        Map.of()),
                false,
                true);
        buttons.applyCss();
        buttons.layout();
    }

    private Bounds bounds(String id) {
        Node button = buttons.lookup(id);
        return button.localToScene(button.getLayoutBounds());
    }
}
