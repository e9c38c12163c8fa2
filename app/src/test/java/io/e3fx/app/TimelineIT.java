package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.fx.FxExtension;
import io.e3fx.app.session.ClusterView;
import io.e3fx.app.shell.Settings;
import io.e3fx.app.timeline.TimelineChart;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.ClusterSpec;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.Order;
import io.e3fx.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** A failover of a local cluster, as the timeline shows it. */
@ExtendWith(FxExtension.class)
class TimelineIT {

    private static final Duration DEADLINE = Duration.ofSeconds(90);

    @TempDir
    Path home;

    private Wiring wiring;
    private ProcessDriver driver;
    private TimelineChart chart;

    @Start
    void start(Stage stage) throws Exception {
        LocalCluster.open(
                        new ClusterHome(home).folder(ClusterHome.DEFAULT_CLUSTER),
                        ClusterSpec.of(3, FreePorts.next()),
                        NodeRuntime.find(),
                        _ -> {})
                .close();
        wiring = new Wiring(stage, Optional.of(home), Settings.defaults());
        wiring.window().show();
    }

    @AfterEach
    void end() throws InterruptedException {
        driver.close();
    }

    @Test
    void aKilledLeaderAndItsSuccessorAppear(FxRobot robot) throws Exception {
        driver = new ProcessDriver(robot, wiring);
        driver.click("#start-local");
        driver.requireLive(ApiVersion.V3);
        driver.open("timeline");
        chart = robot.lookup("#timeline-chart").query();
        assertThat(robot.lookup("#timeline-probe").<CheckBox>query().isSelected())
                .isTrue();
        driver.await(
                "the probe works",
                DEADLINE,
                () -> readout().contains("Write latency")
                        && cluster().upCount() == 3
                        && cluster().leader().isPresent());
        OptionalLong revision = cluster().etcdIndex();

        // The history is recorded while it is hidden.
        String killed = cluster().leader().orElseThrow().name();
        driver.open("overview");
        long drawCount = FxExtension.onFx(chart::drawCount);
        robot.interact(() -> driver.workspace().members().kill(killed));
        driver.await(
                "a successor",
                DEADLINE,
                () -> cluster()
                        .leader()
                        .filter(leader -> !leader.name().equals(killed))
                        .isPresent());
        String successor = cluster().leader().orElseThrow().name();
        assertThat(FxExtension.onFx(chart::drawCount)).isEqualTo(drawCount);

        driver.open("timeline");
        driver.await(
                "both are listed",
                DEADLINE,
                () -> lists(killed + ": Stopped") && lists(successor + " elected leader, term \\d+"));
        driver.await(
                "both are in the lanes",
                DEADLINE,
                () -> readout().contains(killed + ": Stopped")
                        && readout().contains("Leader")
                        && readout().contains("Write latency"));

        // A failover may be too quick for a gap; a lost quorum is not.
        robot.interact(
                () -> driver.workspace().members().carryOut(new Order.Isolate(successor, Duration.ofMinutes(5))));
        driver.await(
                "the fault and a gap",
                DEADLINE,
                () -> lists("Partition injected on " + successor) && lists("No writes for at least .* s"));
        driver.await(
                "the command is done",
                DEADLINE,
                () -> !driver.workspace().members().isBusy());
        robot.interact(() -> driver.workspace().members().carryOut(new Order.Heal(Optional.empty())));
        driver.await(
                "the gap has ended",
                DEADLINE,
                () -> lists("No writes for [\\d.]+–[\\d.]+ s") && !lists("No writes for at least .* s"));
        assertThat(cluster().etcdIndex()).isEqualTo(revision);

        List<?> events = events();
        driver.switchTo(ApiVersion.V2);
        driver.open("timeline");
        assertThat(events().size()).isGreaterThanOrEqualTo(events.size());
        assertThat(events().getLast()).isEqualTo(events.getLast());
    }

    private ClusterView cluster() {
        return FxExtension.onFx(
                () -> driver.workspace().members().clusterProperty().get());
    }

    private List<?> events() {
        return FxExtension.onFx(() -> List.copyOf(
                driver.robot().lookup("#timeline-events").queryListView().getItems()));
    }

    /** Whether an event matches, even one that is scrolled out of view. */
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

    /** What a screen reader gets one step before the present. */
    private String readout() {
        for (KeyCode key : List.of(KeyCode.END, KeyCode.LEFT)) {
            chart.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, false, false, false));
        }
        return chart.getAccessibleText();
    }
}
