package io.e3fx.app.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.local.ClusterTexts;
import io.e3fx.app.local.FakeControl;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.session.members.MemberPoll;
import io.e3fx.app.session.members.ObservedMembers;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.members.MemberRoute;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class MemberStripTest {

    private static final Instant DOWN = Instant.parse("2026-01-01T00:00:00Z");

    private final MembersViewModel model = new MembersViewModel(MemberActions.none());
    private final AtomicInteger opened = new AtomicInteger();
    private Instant now = DOWN;
    private Stage stage;
    private MemberStrip view;

    @Start
    void start(Stage shared) {
        // Use a new stage, because resizing the shared one would affect later tests.
        stage = new Stage();
        view = new MemberStrip(model, () -> 0, opened::incrementAndGet, Texts.load(), () -> now);
        model.accept(MemberPoll.at(
                Instant.EPOCH,
                new ObservedCluster(
                        List.of(
                                member("etcd1", ObservedMember.ObservedState.LEADER),
                                member("etcd2", ObservedMember.ObservedState.DOWN)),
                        Optional.empty())));
        stage.setScene(new Scene(new VBox(view)));
        stage.setWidth(1000);
        stage.setHeight(800);
        stage.show();
    }

    @Test
    void saysWhenProbesRaiseTheRaftIndex(FxRobot robot) {
        robot.interact(() -> model.probedProperty().set(true));
        assertThat(shows(robot, "Raft index 5,029 (probing)")).isTrue();
        robot.interact(() -> model.tableShownProperty().set(true));
        assertThat(shows(robot, "The app\u2019s write probes raise the Raft index"))
                .isTrue();
    }

    @AfterEach
    void close(FxRobot robot) {
        robot.interact(stage::hide);
    }

    @Test
    void showsMembersRolesTermAndIndexesOnOneLine(FxRobot robot) {
        assertThat(List.of("etcd1", "Leader", "etcd2", "1 of 2 up", "Term 2", "Raft index 5,029", "etcd index 5,029"))
                .allMatch(text -> shows(robot, text));
        assertThat(view.getHeight()).isLessThan(40);
        robot.clickOn("#member-etcd2");
        assertThat(opened).hasValue(1);
    }

    @Test
    void keepsLeaderAndOutageVisibleWhenNarrow(FxRobot robot) throws Exception {
        robot.interact(() -> stage.setWidth(500));
        assertThat(shows(robot, "Leader")).isTrue();
        assertThat(robot.lookup("#member-etcd1").query().getAccessibleText()).isEqualTo("etcd1: Leader");
        assertThat(shows(robot, "Down 0 s")).isTrue();
        assertThat(shows(robot, "Raft index 5,029")).isTrue();
    }

    @Test
    void foldsFollowersInsteadOfTruncatingNames(FxRobot robot) {
        List<ObservedMember> members = IntStream.rangeClosed(1, 5)
                .mapToObj(i -> member(
                        "control-plane-" + i,
                        i == 4 ? ObservedMember.ObservedState.LEADER : ObservedMember.ObservedState.FOLLOWER))
                .toList();
        robot.interact(() -> {
            model.accept(MemberPoll.at(Instant.EPOCH, new ObservedCluster(members, Optional.empty())));
            view.applyCss();
            for (int width = 1500; width >= 380; width -= 20) {
                view.resize(width, view.getHeight());
                view.layout();
                assertThat(robot.from(view).lookup(".label").queryAllAs(Labeled.class))
                        .as("at %d", width)
                        .filteredOn(MemberStripTest::isShown)
                        .noneMatch(Labeled::isTextTruncated)
                        .extracting(Labeled::getText)
                        .contains("control-plane-4", "Raft index 5,029");
            }
            assertThat(shows(robot, "4 more")).isTrue();
        });
    }

    @Test
    void doesNotNameAStoppedLocalMemberThatFollowersStillReportAsLeader(FxRobot robot) {
        ObservedMember reported = new ObservedMember(
                "etcd1",
                "etcd1",
                Optional.empty(),
                ObservedMember.ObservedState.UNREACHABLE,
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                new MemberRoute(MemberRoute.Kind.ADVERTISED, List.of(), List.of(), MemberRoute.Report.LEADER));
        MemberPoll poll = MemberPoll.at(
                Instant.EPOCH,
                new ObservedCluster(
                        List.of(reported, member("etcd2", ObservedMember.ObservedState.FOLLOWER)), Optional.empty()));
        robot.interact(() -> model.accept(poll));
        assertThat(shows(robot, "Leader \u00b7 Not reachable")).isTrue();

        robot.interact(() -> {
            Background immediate = new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run));
            MembersViewModel local = new MembersViewModel(
                    new LocalViewModel(new FakeControl(), new ClusterTexts(Texts.load()), immediate).members());
            stage.getScene().setRoot(new MemberStrip(local, () -> 0, () -> {}, Texts.load(), () -> now));
            local.accept(poll);
        });

        assertThat(robot.lookup("#member-etcd1").query().getAccessibleText()).isEqualTo("etcd1: Stopped");
    }

    @Test
    void updatesMemberDowntime(FxRobot robot) {
        assertThat(shows(robot, "Down 0 s")).isTrue();
        now = DOWN.plusSeconds(75);
        robot.interact(view::tick);
        assertThat(shows(robot, "Down 1 min 15 s")).isTrue();
    }

    /**
     * JavaFX restyles a node whenever its style classes are modified, so a poll must not touch the classes of unchanged
     * members.
     */
    @Test
    void doesNotRestyleUnchangedMembers(FxRobot robot) {
        AtomicInteger changes = new AtomicInteger();
        Set<Node> all = robot.from(view).lookup((Node _) -> true).queryAll();
        all.forEach(node -> node.getStyleClass().subscribe(changes::incrementAndGet));
        ObservedCluster same = model.clusterProperty().get();

        robot.interact(
                () -> model.accept(MemberPoll.at(Instant.EPOCH, new ObservedCluster(same.members(), same.failure()))));
        robot.interact(view::tick);

        assertThat(all).hasSizeGreaterThan(20);
        assertThat(changes).hasValue(0);
    }

    private static boolean isShown(Node node) {
        return node == null || node.isVisible() && isShown(node.getParent());
    }

    private static boolean shows(FxRobot robot, String text) {
        return robot.lookup((Labeled label) -> text.equals(label.getText()) && isShown(label))
                .tryQuery()
                .isPresent();
    }

    private static ObservedMember member(String name, ObservedMember.ObservedState observedState) {
        return ObservedMembers.of(
                name,
                name,
                Optional.empty(),
                observedState,
                OptionalLong.of(2),
                OptionalLong.of(5029),
                OptionalLong.of(5029),
                Optional.of(Duration.ofMillis(3)),
                observedState.isUp() ? Optional.empty() : Optional.of(DOWN));
    }
}
