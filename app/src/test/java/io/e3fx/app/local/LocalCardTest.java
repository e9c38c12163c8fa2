package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.settings.Theme;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.testkit.TestKit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
class LocalCardTest {

    private final FakeControl control = new FakeControl();

    @AutoClose
    private final TestKit kit = new TestKit();

    private final ExecutorService executor = kit.clock().executor("test");
    private final List<List<Endpoint>> opened = new ArrayList<>();
    private LocalViewModel model;
    private LocalCard card;

    @Start
    void start(Stage stage) {
        model = new LocalViewModel(
                control, new ClusterTexts(Texts.load()), new Background(executor, FxExtension.mailbox(kit.clock())));
        card = new LocalCard(
                model,
                new SimpleObjectProperty<>(List.of()),
                new LocalClustersViewTest(),
                opened::add,
                new LocalCard.Others(() -> {}, () -> {}),
                Texts.load());
        Scene scene = new Scene(card, 420, 360);
        new Theme(Settings.Appearance.LIGHT).applyTo(scene);
        stage.setScene(scene);
        stage.show();
    }

    @AfterEach
    void tearDown(FxRobot robot) {
        robot.interact(model::close);
        control.close();
        executor.close();
    }

    @Test
    void abbreviatesPathWithTildeOnlyInsideHomeFolder() {
        Path folder = Path.of("/home/anna/data");

        assertThat(LocalCard.abbreviate(folder, Path.of("/home/anna")))
                .isEqualTo(Path.of("~/data").toString());
        assertThat(LocalCard.abbreviate(folder, Path.of("/home/ann"))).isEqualTo(folder.toString());
    }

    @Test
    void cancelButtonDoesNotTakePositionOrFocusOfStartButton(FxRobot robot) {
        robot.interact(() -> {
            Node start = card.lookup("#start-local");
            Bounds before = start.localToScene(start.getLayoutBounds());
            start.requestFocus();

            model.start(opened::add);
            card.applyCss();
            card.layout();

            Node cancel = card.lookup("#cancel-local");
            assertThat(cancel.isVisible()).isTrue();
            assertThat(cancel.localToScene(cancel.getLayoutBounds()).getMinX()).isGreaterThan(before.getMaxX());
            assertThat(card.getScene().getFocusOwner()).isEqualTo(card);
        });
    }

    @Test
    void togglesKeepRunningOptionWhileClusterRuns(FxRobot robot) throws Exception {
        assertThat(keep(robot).isVisible()).isFalse();
        robot.clickOn("#start-local");
        expect(() -> keep(robot).isVisible());
        assertThat(keep(robot).isSelected()).isFalse();

        robot.clickOn("#keep-running");
        expect(() -> keep(robot).isSelected());
        assertThat(control.lifetime).isEqualTo(ClusterControl.Lifetime.DETACHED);

        robot.clickOn("#keep-running");
        expect(() -> !keep(robot).isSelected());
        assertThat(control.lifetime).isEqualTo(ClusterControl.Lifetime.STOPS_WITH_APP);
    }

    @Test
    void keyboardTogglesKeepRunningOption(FxRobot robot) throws Exception {
        robot.clickOn("#start-local");
        expect(() -> keep(robot).isVisible());

        robot.interact(() -> keep(robot).requestFocus());
        robot.push(KeyCode.SPACE);

        expect(() -> keep(robot).isSelected());
        assertThat(model.keptRunningProperty().get()).isTrue();
    }

    @Test
    void adoptsAndReportsMembersLeftRunning(FxRobot robot) throws Exception {
        control.isLeftRunning = true;

        robot.interact(() -> model.adopt(opened::add));

        expect(() -> keep(robot).isVisible());
        assertThat(keep(robot).isSelected()).isTrue();
        assertThat(shows(robot, "left running")).isTrue();
        assertThat(opened).containsExactly(FakeControl.ENDPOINTS);
    }

    @Test
    void adoptsNothingIfNoMembersWereLeftRunning(FxRobot robot) throws Exception {
        robot.interact(() -> model.adopt(opened::add));

        robot.clickOn("#start-local");
        expect(() -> keep(robot).isVisible());
        assertThat(shows(robot, "left running")).isFalse();
        assertThat(opened).hasSize(1);
    }

    @Test
    void stopButtonOverridesKeepRunningOption(FxRobot robot) throws Exception {
        control.isLeftRunning = true;
        robot.clickOn("#start-local");
        expect(() -> keep(robot).isSelected());

        robot.clickOn("#stop-local");

        expect(() -> model.phaseProperty().get() == LocalViewModel.Phase.STOPPED);
        assertThat(control.isStopped()).isTrue();
        assertThat(keep(robot).isSelected()).isFalse();
    }

    @Test
    void failureToEnableKeepRunningShowsErrorAndLeavesBoxUnchecked(FxRobot robot) throws Exception {
        robot.clickOn("#start-local");
        expect(() -> keep(robot).isVisible());
        control.problem = Optional.of("cannot mark the cluster to stay: the disk is full");

        robot.clickOn("#keep-running");

        expect(() -> shows(robot, "the disk is full"));
        assertThat(keep(robot).isSelected()).isFalse();
    }

    @Test
    void showsWhyMembershipChangeIsIncomplete(FxRobot robot) throws Exception {
        robot.clickOn("#start-local");
        expect(() -> keep(robot).isVisible());

        control.listener.accept(new ClusterEvent.ChangeUnfinished("etcd4", "the cluster rejected the change"));

        expect(() -> shows(robot, "etcd4: the cluster rejected the change"));
    }

    @Test
    void stoppingDegradedClusterIsNotReportedAsFailedStart(FxRobot robot) {
        robot.clickOn("#start-local");
        expect(() -> keep(robot).isVisible());
        control.listener.accept(new ClusterEvent.ChangeUnfinished("etcd4", "the cluster rejected the change"));
        expect(() -> shows(robot, "Some members are unavailable"));
        assertThat(card.lookup("#start-steps").isVisible()).isFalse();

        robot.clickOn("#stop-local");

        expect(() -> model.phaseProperty().get() == LocalViewModel.Phase.STOPPED);
        assertThat(model.failureProperty().get()).isEmpty();
    }

    private static CheckBox keep(FxRobot robot) {
        return robot.lookup("#keep-running").queryAs(CheckBox.class);
    }

    private static boolean shows(FxRobot robot, String part) {
        return robot.lookup((Labeled label) -> label.getText().contains(part)
                        && label.isVisible()
                        && label.getParent().isVisible())
                .tryQuery()
                .isPresent();
    }

    private void expect(Callable<Boolean> condition) {
        kit.clock().settle();
        assertThat(FxExtension.onFx(condition)).isTrue();
    }
}
