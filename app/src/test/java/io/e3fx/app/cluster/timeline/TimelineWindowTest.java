package io.e3fx.app.cluster.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitClusterControl;
import io.e3fx.app.KitWindow;
import io.e3fx.app.local.ClusterControl;
import io.e3fx.app.local.ClusterTexts;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.testkit.SentRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TableColumn;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.api.FxRobot;

/** A failover of a local cluster, as the timeline shows it. */
class TimelineWindowTest extends KitWindow {

    private TimelineChart chart;
    private KitClusterControl control;

    @Override
    public ClusterControl localCluster(Path folder, ClusterTexts texts) {
        cluster = kit.cluster(3);
        control = new KitClusterControl(folder, cluster, kit.clock());
        return control;
    }

    @Test
    void showsFailoverAndPartitionAndWriteOutage(FxRobot robot) {

        driver.click("#start-local");
        driver.requireLive(ApiVersion.V3);
        driver.open("timeline");
        chart = robot.lookup("#timeline-chart").query();
        assertThat(robot.lookup("#timeline-probe").<CheckBox>query().isSelected())
                .isTrue();
        driver.advance(Duration.ofSeconds(5));
        driver.expect(
                "the probe works",
                () -> readout().contains("Write latency")
                        && view().upCount() == 3
                        && view().leader().isPresent());
        OptionalLong revision = view().etcdIndex();

        // Kill the leader while the timeline is hidden. The timeline must record the failover without redrawing.
        String killed = view().leader().orElseThrow().name();
        driver.open("overview");
        long drawCount = FxExtension.onFx(chart::drawCount);
        robot.interact(() -> driver.workspace().members().actions().execute(new ClusterCommand.Kill(killed)));
        driver.advance(Duration.ofSeconds(2));
        driver.expect(
                "a successor",
                () -> view().leader()
                        .filter(leader -> !leader.name().equals(killed))
                        .isPresent());
        String successor = view().leader().orElseThrow().name();
        assertThat(FxExtension.onFx(chart::drawCount)).isEqualTo(drawCount);

        driver.open("timeline");
        driver.advance(Duration.ofSeconds(5));
        driver.expect(
                "both are listed", () -> lists(killed + ": Killed") && lists(successor + " elected leader, term \\d+"));
        driver.expect(
                "both are in the lanes",
                () -> readout().contains(killed + ": Killed")
                        && readout().contains("Leader")
                        && readout().contains("Write latency"));

        // The failover may have been too quick for the timeline to show a write outage. Force one by isolating the new
        // leader.
        robot.interact(() -> driver.workspace()
                .members()
                .actions()
                .execute(new ClusterCommand.Isolate(successor, Duration.ofMinutes(5))));
        driver.advance(Duration.ofSeconds(10));
        driver.expect(
                "the fault and a gap",
                () -> lists("Isolation injected on " + successor) && lists("No writes for at least .* s"));
        driver.expect(
                "the command is done",
                () -> !driver.workspace().members().actions().isBusy());
        robot.interact(() -> driver.workspace().members().actions().execute(new ClusterCommand.Heal(Optional.empty())));
        driver.advance(Duration.ofSeconds(5));
        driver.expect(
                "the gap has ended",
                () -> lists("No writes for [\\d.]+–[\\d.]+ s") && !lists("No writes for at least .* s"));
        assertThat(view().etcdIndex()).isEqualTo(revision);

        List<?> events = events();
        driver.switchTo(ApiVersion.V2);
        driver.open("timeline");
        assertThat(events().size()).isGreaterThanOrEqualTo(events.size());
        assertThat(events().getLast()).isEqualTo(events.getLast());
    }

    @Test
    void raftIndexMovesOnlyOnRequestWhileTheTimelineIsHidden() {
        driver.click("#start-local");
        driver.requireLive(ApiVersion.V3);
        driver.open("overview");
        driver.advance(Duration.ofSeconds(30));
        long before = view().raftIndex().orElseThrow();

        driver.switchTo(ApiVersion.V2);
        driver.advance(Duration.ofSeconds(40));
        driver.switchTo(ApiVersion.V3);
        driver.advance(Duration.ofSeconds(40));
        driver.click("#health-checks");
        driver.expect(
                "the old proof",
                () -> driver.shows("Proposals commit: passed") && driver.showsPartly("Last passed at"));
        assertThat(view().raftIndex()).hasValue(before);

        driver.tabTo("#check-commits");
        driver.press(KeyCode.SPACE);
        driver.advance(Duration.ofSeconds(5));
        driver.expect("one proposal", () -> view().raftIndex().orElseThrow() == before + 1);
    }

    @ParameterizedTest
    @EnumSource(ApiVersion.class)
    void killsTheLeaderFromItsRowAndReadsItsSuccessorAndTheOutage(ApiVersion api) {
        openQuietOverview();
        driver.switchTo(api);
        assertThat(summary()).isEqualTo("No election observed.");

        driver.click("#kill-" + leader());
        driver.advance(Duration.ofSeconds(5));

        assertThat(view().upCount()).isEqualTo(2);
        assertThat(summary()).matches(leader() + " became the leader at .*\\. No writes for at most 0.[1-4] s from .*");
        assertThat(driver.isUsable("#timeline-lanes")).isTrue();
        driver.click("#timeline-show");
        driver.expect("the election", () -> lists(leader() + " elected leader.*"));
    }

    @Test
    void failoverAndRestartAddAboutThirtyRaftEntries() {
        openQuietOverview();
        long before = view().raftIndex().orElseThrow();
        String killed = leader();

        execute(new ClusterCommand.Kill(killed), Duration.ofSeconds(20));
        execute(new ClusterCommand.Start(List.of(killed)), Duration.ofSeconds(20));

        assertThat(summary()).contains("No writes for at most 0.");
        assertThat(view().raftIndex().orElseThrow() - before).isLessThanOrEqualTo(30);
    }

    @Test
    void measuresAFaultFromItsStartOnAnotherPage() {
        openQuietOverview();
        driver.open("keys");
        execute(new ClusterCommand.Kill("m3"), Duration.ofSeconds(30));

        execute(new ClusterCommand.Kill("m2"), Duration.ofMillis(4_700));
        execute(new ClusterCommand.Start(List.of("m2")), Duration.ofSeconds(5));

        driver.open("overview");
        assertThat(summary()).containsPattern("No writes for 4.\\d–4.\\d s from ");
    }

    @ParameterizedTest
    @ValueSource(ints = {680, 1366})
    void columnsStayInPlaceDuringAFailover(int width) {
        openQuietOverview();
        driver.robot().interact(() -> driver.workspace().getScene().getWindow().setWidth(width));
        driver.expect("the new width", () -> driver.workspace().getWidth() == width);
        driver.expect("the column", () -> driver.shows("Raft index"));
        String leader = leader();
        List<Double> before = columnWidths();

        control.report(leader, new ProcessState.Stopping(0));
        driver.advance(Duration.ofSeconds(3));
        assertThat(driver.showsPartly("Stopping")).isTrue();
        assertThat(columnWidths()).isEqualTo(before);

        execute(new ClusterCommand.Kill(leader), Duration.ofSeconds(3));
        assertThat(columnWidths()).isEqualTo(before);

        execute(new ClusterCommand.Pause(leader()), Duration.ofSeconds(6));
        assertThat(columnWidths()).isEqualTo(before);
    }

    @Test
    void outageDoesNotGrowWhileTheClusterIsStopped() {
        openQuietOverview();
        execute(new ClusterCommand.Kill("m3"), Duration.ofSeconds(1));
        execute(new ClusterCommand.Kill("m2"), Duration.ofSeconds(3));
        driver.open("timeline");
        execute(new ClusterCommand.Down(), Duration.ofSeconds(3));
        List<?> atStop = events();

        driver.advance(Duration.ofSeconds(5));
        assertThat(events()).isEqualTo(atStop);

        execute(new ClusterCommand.Start(List.of("m1", "m2", "m3")), Duration.ofSeconds(5));
        chart = driver.robot().lookup("#timeline-chart").query();
        driver.expect("the probe runs again", () -> readout().contains("Write latency"));
    }

    @Test
    void faultSendsNoProbeIfProbingIsDisabled() {
        openQuietOverview();
        driver.open("timeline");
        driver.click("#timeline-probe");
        driver.open("overview");
        var _ = cluster.traffic().takeRequests();

        driver.click("#kill-" + leader());
        driver.advance(Duration.ofSeconds(5));

        assertThat(summary()).matches(leader() + " became the leader at \\S+");
        // The health check proposes once after each change.
        assertThat(cluster.traffic().takeRequests())
                .filteredOn(SentRequest.named("Txn"))
                .hasSizeLessThan(5);
    }

    @Test
    void warnsOnlyOfElectionsThatTheUserHasNotCaused() {
        openQuietOverview();
        for (int i = 0; i < 3; i++) {
            execute(new ClusterCommand.Lead(follower()), Duration.ofSeconds(12));
            driver.maintain("MOVE_LEADER");
            driver.click("#dialog-action");
            driver.advance(Duration.ofSeconds(12));
        }
        assertThat(driver.texts()).noneMatch(text -> text.matches(".*(elections|leader changes).*"));

        for (int i = 0; i < 3; i++) {
            cluster.changeLeader(cluster.member(follower()));
            driver.advance(Duration.ofSeconds(3));
        }
        assertThat(driver.texts()).contains("At least 3 elections in the last 10 minutes");
    }

    private void openQuietOverview() {
        driver.click("#start-local");
        driver.requireLive(ApiVersion.V3);
        driver.open("overview");
        driver.advance(Duration.ofSeconds(21));
    }

    private void execute(ClusterCommand command, Duration thenWait) {
        driver.robot().interact(() -> driver.workspace().members().actions().execute(command));
        driver.advance(thenWait);
    }

    private List<Double> columnWidths() {
        return FxExtension.onFx(() -> {
            return driver.robot().lookup("#members-table").queryTableView().getVisibleLeafColumns().stream()
                    .map(TableColumn::getWidth)
                    .toList();
        });
    }

    private String summary() {
        return FxExtension.onFx(
                () -> driver.robot().lookup("#timeline-summary").queryLabeled().getText());
    }

    private String leader() {
        return view().leader().orElseThrow().name();
    }

    private String follower() {
        return leader().equals("m1") ? "m2" : "m1";
    }

    private ObservedCluster view() {
        return FxExtension.onFx(
                () -> driver.workspace().members().clusterProperty().get());
    }

    private List<?> events() {
        return FxExtension.onFx(() -> List.copyOf(
                driver.robot().lookup("#timeline-events").queryListView().getItems()));
    }

    /** Whether the timeline lists an event whose text matches the pattern, including events scrolled out of view. */
    private boolean lists(String pattern) {
        ListView<Object> list = driver.robot().lookup("#timeline-events").queryListView();
        ListCell<Object> cell = list.getCellFactory().call(list);
        cell.updateListView(list);
        boolean isListed = IntStream.range(0, list.getItems().size()).anyMatch(index -> {
            cell.updateIndex(index);
            return cell.getText().matches(pattern);
        });
        cell.updateListView(null);
        return isListed;
    }

    /** Moves the cursor one step back from the present, and returns the chart's accessible text. */
    private String readout() {
        for (KeyCode key : List.of(KeyCode.END, KeyCode.LEFT)) {
            chart.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, false, false, false));
        }
        return chart.getAccessibleText();
    }
}
