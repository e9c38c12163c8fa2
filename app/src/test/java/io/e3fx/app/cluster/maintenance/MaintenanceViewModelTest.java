package io.e3fx.app.cluster.maintenance;

import static io.e3fx.app.session.maintenance.FakeMaintenance.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.cluster.maintenance.MaintenanceViewModel.Action;
import io.e3fx.app.session.changes.OpenChange;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.session.maintenance.ClusterMaintenance;
import io.e3fx.app.session.maintenance.FakeMaintenance;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.files.SaveTarget;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

@ExtendWith(FxExtension.class)
@Tag("extended")
class MaintenanceViewModelTest {

    private final FakeMaintenance members = new FakeMaintenance();
    private final List<String> lines = new ArrayList<>();
    private MaintenanceViewModel model;

    @Test
    void reportsSizesBeforeAndAfterDefragmentation(FxRobot robot) {
        createModel(robot);
        robot.interact(model::defragment);
        assertThat(FxExtension.onFx(model.outcomeProperty()::get))
                .contains("etcd2: 19 MiB \u2192 488 KiB.   etcd1: 19 MiB");
    }

    @Test
    void snapshotResultShowsRevisionAndSourceAndSkippedMembers(FxRobot robot, @TempDir Path folder) {
        createModel(robot);
        robot.interact(() -> model.snapshot(SaveTarget.keeping(folder.resolve("a.db")), () -> false, _ -> {}));
        assertThat(FxExtension.onFx(model.outcomeProperty()::get))
                .contains("Revision 22 from etcd2, checksum verified. Skipped: etcd3 (Learner), etcd4 (Isolated).");

        members.revision = OptionalLong.empty();
        robot.interact(() -> model.snapshot(SaveTarget.keeping(folder.resolve("a.db")), () -> false, _ -> {}));
        assertThat(FxExtension.onFx(model.outcomeProperty()::get)).contains("may lack later writes");
    }

    @Test
    void warnsOfUnavailableVoterBeforeReclaimingSpace(FxRobot robot) {
        createModel(robot);
        assertThat(model.caveat(Action.RECLAIM)).startsWith("Not available: etcd4 (Isolated). Reclaiming needs");
    }

    @Test
    void explainsThatRootRoleIsRequiredWhenStatusIsDenied(FxRobot robot) {
        createModel(robot);
        robot.interact(() -> {
            MaintenanceView view = new MaintenanceView(
                    model, _ -> {}, new Button(), _ -> {}, new Controls(Texts.load(), "maintenance"));
            view.update(false, Optional.empty());
            assertThat(((Labeled) view.restriction()).getText()).contains("require the root role");
            assertThat(Action.values()).noneMatch(action -> view.enabled(action).getValue());
        });
    }

    @Test
    void logNamesTheRevisionAndTheMembersThatWereReached(FxRobot robot) {
        createModel(robot);
        robot.interact(() -> model.compact(12));
        robot.interact(() -> model.moveLeader(member(2, ObservedState.FOLLOWER)));
        robot.interact(model::defragment);
        members.failingPort = 1;
        robot.interact(model::defragment);

        assertThat(lines)
                .containsExactly(
                        "up to revision 12 APPLIED", "etcd1 → etcd2 APPLIED", "etcd2, etcd1 APPLIED", "etcd2 PARTIAL");
    }

    @Test
    void compactingACompactedRevisionChangesNothing(FxRobot robot) {
        createModel(robot);
        robot.interact(() -> model.compact(12));
        robot.interact(() -> model.compact(12));

        assertThat(lines).containsExactly("up to revision 12 APPLIED", "up to revision 12 UNCHANGED");
        assertThat(FxExtension.onFx(model.outcomeProperty()::get)).contains("already compacted");
    }

    @Test
    void reclaimReportsItsCompactionIfTheFirstDefragmentationFails(FxRobot robot) {
        createModel(robot, ObservedState.FOLLOWER);
        members.failingPort = 2;
        robot.interact(() -> model.reclaim(12));

        assertThat(members.done).containsExactly("compact 12 at 2");
        assertThat(lines).containsExactly("compacted up to revision 12 PARTIAL");
        assertThat(FxExtension.onFx(model.outcomeProperty()::get)).contains("Compacted to revision 12.");

        robot.interact(() -> model.reclaim(13));
        assertThat(lines).last().isEqualTo("up to revision 13 FAILED");

        members.failingPort = 0;
        members.rejects = false;
        robot.interact(() -> model.reclaim(14));
        assertThat(lines).last().isEqualTo("compacted up to revision 14; defragmented etcd2, etcd4, etcd1 APPLIED");
    }

    private void createModel(FxRobot robot) {
        createModel(robot, ObservedState.ISOLATED);
    }

    private void createModel(FxRobot robot, ObservedState fourth) {
        ObservedCluster cluster = new ObservedCluster(
                List.of(
                        member(1, ObservedState.LEADER),
                        member(2, ObservedState.FOLLOWER),
                        FakeMaintenance.learner(3, ObservedState.FOLLOWER),
                        member(4, fourth)),
                Optional.empty());
        Texts texts = Texts.load();
        Background background = new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Platform::runLater));
        background
                .gate()
                .setLog((_, _, subject) -> OpenChange.unstored(
                        result -> lines.add(result.subject().orElse(subject) + " " + result.outcome())));
        robot.interact(() -> {
            model = new MaintenanceViewModel(
                    new ClusterMaintenance(members, members),
                    () -> cluster,
                    Optional.empty(),
                    background,
                    texts,
                    new FailureMessages(texts));
        });
    }
}
