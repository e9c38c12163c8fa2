package io.e3fx.app.cluster.maintenance;

import static io.e3fx.app.session.maintenance.FakeMaintenance.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.cluster.maintenance.MaintenanceViewModel.Action;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.session.maintenance.ClusterMaintenance;
import io.e3fx.app.session.maintenance.FakeMaintenance;
import io.e3fx.app.session.members.ObservedCluster;
import io.e3fx.app.session.members.ObservedMember.ObservedState;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.transport.Scheduler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import javafx.application.Platform;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
class MaintenanceViewTest {

    private final FakeMaintenance members = new FakeMaintenance();
    private final SimpleBooleanProperty isReadOnly = new SimpleBooleanProperty();
    private final List<Action> requested = new ArrayList<>();
    private MaintenanceViewModel model;
    private MaintenanceView view;
    private Stage stage;

    @Start
    void start(Stage shared) {
        stage = new Stage();
    }

    @AfterEach
    void close(FxRobot robot) {
        robot.interact(() -> {
            view.close();
            stage.hide();
        });
    }

    @Test
    void disarmsAlarm(FxRobot robot) {
        members.alarms = List.of(new Alarm("2", Alarm.Kind.NOSPACE));
        show(robot);
        robot.clickOn("#maintenance-DISARM");
        assertThat(requested).containsExactly(Action.DISARM);
        robot.interact(model::disarm);
        assertThat(members.done).containsExactly("disarm NOSPACE");
        assertThat(shows(robot, "Alarms disarmed")).isTrue();
    }

    @Test
    void disablesChangesWhenReadOnly(FxRobot robot) {
        show(robot);
        assertThat(isUsable(robot, Action.COMPACT)).isTrue();
        assertThat(isUsable(robot, Action.DISARM)).as("there is no alarm").isFalse();
        robot.interact(() -> isReadOnly.set(true));
        assertThat(isUsable(robot, Action.COMPACT)).isFalse();
        assertThat(isUsable(robot, Action.DEFRAGMENT)).isFalse();
        assertThat(isUsable(robot, Action.MOVE_LEADER)).isFalse();
        assertThat(isUsable(robot, Action.SNAPSHOT)).isTrue();
    }

    @Test
    void explainsPermissionDenied(FxRobot robot) {
        members.rejects = true;
        show(robot);
        assertThat(shows(robot, "require the root role")).isTrue();
        assertThat(isUsable(robot, Action.COMPACT)).isFalse();
    }

    @Test
    void reportsSizesBeforeAndAfterDefragmentation(FxRobot robot) {
        show(robot);
        robot.interact(model::defragment);
        assertThat(shows(robot, "etcd2: 19 MiB \u2192 488 KiB.   etcd1: 19 MiB"))
                .isTrue();
    }

    @Test
    void snapshotResultNamesMemberRevisionAndSkippedMembers(FxRobot robot, @TempDir Path folder) {
        show(robot);
        robot.interact(() -> model.snapshot(folder.resolve("a.db")));
        assertThat(shows(
                        robot,
                        "Revision 22 from etcd2, checksum verified. Skipped: etcd3 (Learner), etcd4 (Isolated)."))
                .isTrue();

        members.revision = OptionalLong.empty();
        robot.interact(() -> model.snapshot(folder.resolve("a.db")));
        assertThat(shows(robot, "may lack later writes")).isTrue();
    }

    @Test
    void reclaimWarnsOfMissingVoterInAdvance(FxRobot robot) {
        show(robot);
        assertThat(model.caveat(Action.RECLAIM)).startsWith("Not available: etcd4 (Isolated). Reclaiming needs");
    }

    private void show(FxRobot robot) {
        ObservedCluster cluster = new ObservedCluster(
                List.of(
                        member(1, ObservedState.LEADER),
                        member(2, ObservedState.FOLLOWER),
                        FakeMaintenance.learner(3, ObservedState.FOLLOWER),
                        member(4, ObservedState.ISOLATED)),
                Optional.empty());
        Texts texts = Texts.load();
        robot.interact(() -> {
            model = new MaintenanceViewModel(
                    new ClusterMaintenance(members, members, members),
                    () -> cluster,
                    new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Platform::runLater)),
                    texts,
                    new FailureMessages(texts));
            view = new MaintenanceView(model, isReadOnly, requested::add, texts);
            stage.setScene(new Scene(view, 1000, 400));
            stage.show();
        });
    }

    private static boolean isUsable(FxRobot robot, Action action) {
        return !robot.lookup("#maintenance-" + action).query().isDisabled();
    }

    private static boolean shows(FxRobot robot, String text) {
        return robot.lookup((Labeled label) ->
                        label.getText() != null && label.getText().contains(text))
                .tryQuery()
                .isPresent();
    }
}
