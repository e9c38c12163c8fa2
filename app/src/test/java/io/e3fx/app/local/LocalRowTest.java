package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.settings.Theme;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.testkit.TestKit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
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

@ExtendWith(FxExtension.class)
@Tag("extended")
class LocalRowTest implements LocalRow.Actions {

    private final FakeControl control = new FakeControl();

    @AutoClose
    private final TestKit kit = new TestKit();

    private final ExecutorService executor = kit.clock().executor("test");
    private final List<LocalViewModel> opened = new ArrayList<>();
    private final List<String> copied = new ArrayList<>();
    private LocalViewModel model;
    private LocalRow row;

    @Start
    void start(Stage stage) {
        Background background = new Background(executor, FxExtension.mailbox(kit.clock()));
        model = new LocalViewModel(control, new ClusterTexts(Texts.load()), background);
        row = new LocalRow(model, new SimpleBooleanProperty(true), this, copied::add, background, Texts.load());
        Scene scene = new Scene(row, 680, 360);
        new Theme(Settings.Appearance.LIGHT).applyTo(scene);
        stage.setScene(scene);
        stage.show();
    }

    @BeforeEach
    void readState() {
        kit.clock().settle();
    }

    @AfterEach
    void tearDown(FxRobot robot) {
        robot.interact(row::close);
        robot.interact(model::close);
        control.close();
        executor.close();
    }

    @Test
    void abbreviatesPathWithTildeOnlyInsideHomeFolder() {
        Path folder = Path.of("/home/anna/data");

        assertThat(LocalRow.abbreviate(folder, Path.of("/home/anna")))
                .isEqualTo(Path.of("~/data").toString());
        assertThat(LocalRow.abbreviate(folder, Path.of("/home/ann"))).isEqualTo(folder.toString());
    }

    @Test
    void cancelButtonDoesNotTakePositionOrFocusOfStartButton(FxRobot robot) {
        robot.interact(() -> {
            Node start = row.lookup("#start-local");
            Bounds before = start.localToScene(start.getLayoutBounds());
            start.requestFocus();

            start(model);
            row.applyCss();
            row.layout();

            Node cancel = row.lookup("#cancel-local");
            assertThat(cancel.isVisible()).isTrue();
            assertThat(cancel.localToScene(cancel.getLayoutBounds()).getMinX()).isGreaterThan(before.getMaxX());
            assertThat(row.getScene().getFocusOwner()).isEqualTo(row);
        });
    }

    @Test
    void togglesKeepRunningOptionWhileClusterRuns(FxRobot robot) throws Exception {
        // The item must keep its bindings alive.
        System.gc();

        robot.clickOn("#start-local");
        expect(() -> model.state().isRunning());
        assertThat(keep(robot).isSelected()).isFalse();

        toggleKeep(robot);
        expect(() -> keep(robot).isSelected());
        assertThat(control.lifetime).isEqualTo(ClusterControl.Lifetime.DETACHED);

        toggleKeep(robot);
        expect(() -> !keep(robot).isSelected());
        assertThat(control.lifetime).isEqualTo(ClusterControl.Lifetime.STOPS_WITH_APP);
    }

    @Test
    void keyboardTogglesKeepRunningOption(FxRobot robot) throws Exception {
        robot.clickOn("#start-local");
        expect(() -> model.state().isRunning());

        robot.interact(() -> row.lookup("#menu-local").requestFocus());
        robot.push(KeyCode.SPACE);
        robot.interact(() -> keep(robot).getStyleableNode().requestFocus());
        robot.push(KeyCode.ENTER);

        expect(() -> keep(robot).isSelected());
        assertThat(model.keepsRunning()).isTrue();
    }

    @Test
    void showsClusterThatWasStartedElsewhereWithoutStartingIt(FxRobot robot) {
        runDetached(robot);

        robot.clickOn("#show-local");

        assertThat(opened).containsExactly(model);
        assertThat(control.requests).isEmpty();
    }

    @Test
    void keepRunningOptionSurvivesStopAndStart(FxRobot robot) {
        runDetached(robot);

        robot.clickOn("#stop-local");
        expect(() -> model.isStopped() && keep(robot).isSelected());
        assertThat(control.isRunning).isFalse();
        robot.clickOn("#start-local");

        expect(() -> model.state().isRunning() && keep(robot).isSelected());
        assertThat(control.lifetime).isEqualTo(ClusterControl.Lifetime.DETACHED);
    }

    @Test
    void startDoesNotAppearWhereStopWas(FxRobot robot) {
        runDetached(robot);
        Bounds stop = bounds("#stop-local");

        robot.clickOn("#stop-local");

        expect(() -> row.lookup("#start-local").isVisible());
        assertThat(bounds("#start-local").intersects(stop)).isFalse();
    }

    @Test
    void retryRepeatsTheRequestUntilItSucceeds(FxRobot robot) {
        ClusterRequest request = () -> ClusterSpec.of(1, 4001);
        control.failure = Optional.of("the disk is full");
        robot.interact(() -> model.start(request, () -> {}));
        expect(() -> shows(robot, "Retry"));
        control.failure = Optional.empty();

        robot.clickOn("#start-local");
        expect(() -> model.state().isRunning());
        robot.interact(model::stop);
        expect(model::isStopped);
        robot.interact(() -> start(model));
        expect(() -> model.state().isRunning());

        assertThat(control.requests).containsExactly(request, request, ClusterRequest.ANY);
    }

    @Test
    void failureToEnableKeepRunningShowsErrorAndLeavesBoxUnchecked(FxRobot robot) throws Exception {
        robot.clickOn("#start-local");
        expect(() -> model.state().isRunning());
        control.problem = Optional.of("cannot mark the cluster to stay: the disk is full");

        toggleKeep(robot);

        expect(() -> shows(robot, "the disk is full"));
        assertThat(keep(robot).isSelected()).isFalse();
    }

    @Test
    void showsWhyMembershipChangeIsIncomplete(FxRobot robot) throws Exception {
        robot.clickOn("#start-local");
        expect(() -> model.state().isRunning());

        control.listener.onEvent(new ClusterEvent.ChangeUnfinished("etcd4", "the cluster rejected the change"));

        expect(() -> shows(robot, "etcd4: the cluster rejected the change"));
    }

    @Test
    void stoppingDegradedClusterIsNotReportedAsFailedStart(FxRobot robot) {
        robot.clickOn("#start-local");
        expect(() -> model.state().isRunning());
        control.listener.onEvent(new ClusterEvent.ChangeUnfinished("etcd4", "the cluster rejected the change"));
        expect(() -> shows(robot, "The cluster needs attention"));

        robot.clickOn("#stop-local");

        expect(() -> model.isStopped());
        assertThat(model.failureProperty().get()).isEmpty();
    }

    @Test
    void omitsAddressThatAnotherProgramHolds(FxRobot robot) {
        runWithBlockedMember(robot);

        robot.clickOn(".home-address");

        expect(() -> shows(robot, "127.0.0.1:1"));
        assertThat(copied).containsExactly("http://127.0.0.1:1");
    }

    @Test
    void reportsBusyPortOnceAfterRetry(FxRobot robot) {
        runWithBlockedMember(robot);

        robot.interact(() -> start(model));

        expect(() -> model.failureProperty().get().isPresent());
        assertThat(model.problems()).singleElement().asString().contains("Peer port 4 is in use by etcd.");
    }

    @Test
    void memberThatCouldNotStartDoesNotHideCrash(FxRobot robot) {
        runWithBlockedMember(robot);
        control.exit = new ProcessState.Failed(OptionalInt.of(ProcessState.Failed.KILLED), List.of());
        control.isRunning = false;

        robot.interact(() -> model.refresh());

        expect(() -> model.state().hasCrashed());
        assertThat(model.problems()).hasSize(2).startsWith(Texts.load().get("local.killed"));
    }

    private void runWithBlockedMember(FxRobot robot) {
        control.blocked = Optional.of(new ClusterStatus.ObservedMember(
                FakeControl.member(control.folder(), "etcd0", Endpoint.parse("http://127.0.0.1:3")),
                ProcessState.Failed.notStarted(ClusterRejection.of(ClusterRejection.Reason.PEER_PORT, 4, "etcd", ""))));
        runDetached(robot);
    }

    @Override
    public void start(LocalViewModel cluster) {
        cluster.start(() -> show(cluster));
    }

    @Override
    public void show(LocalViewModel cluster) {
        opened.add(cluster);
    }

    @Override
    public void stop(LocalViewModel cluster) {
        cluster.stop();
    }

    @Override
    public ObservableValue<Boolean> isProduction(LocalViewModel cluster) {
        return new SimpleBooleanProperty();
    }

    @Override
    public void showTerminalCommands(LocalViewModel cluster) {}

    @Override
    public void reclaimSpace(LocalViewModel cluster) {}

    @Override
    public void showSharedAddress(LocalViewModel cluster) {}

    @Override
    public void configure(LocalViewModel cluster) {}

    @Override
    public void move(LocalViewModel cluster) {}

    @Override
    public void reset(LocalViewModel cluster) {}

    @Override
    public void delete(LocalViewModel cluster) {}

    private Bounds bounds(String id) {
        return FxExtension.onFx(() -> {
            Node button = row.lookup(id);
            return button.localToScene(button.getLayoutBounds());
        });
    }

    private void runDetached(FxRobot robot) {
        control.isRunning = true;
        control.lifetime = ClusterControl.Lifetime.DETACHED;
        robot.interact(() -> model.refresh());
        expect(() -> keep(robot).isSelected());
    }

    private static void toggleKeep(FxRobot robot) {
        robot.clickOn("#menu-local");
        robot.clickOn("#keep-local");
    }

    private static CheckMenuItem keep(FxRobot robot) {
        return (CheckMenuItem) robot.lookup("#menu-local")
                .queryAs(MenuButton.class)
                .getItems()
                .filtered(CheckMenuItem.class::isInstance)
                .getFirst();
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
