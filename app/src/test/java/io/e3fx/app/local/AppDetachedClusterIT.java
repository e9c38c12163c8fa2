package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Wiring;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.RunningCluster;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.testkit.DefaultPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.CheckMenuItem;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** The app opens a detached cluster without owning it, until the user wants the members to end with the app. */
@Timeout(300)
@ExtendWith(FxExtension.class)
@ExtendWith(DefaultPorts.class)
@Tag("extended")
class AppDetachedClusterIT {

    private static final Duration START = Duration.ofSeconds(60);

    @TempDir
    private static Path home;

    private static KnownCluster known;
    private Wiring wiring;

    @BeforeAll
    static void leaveMembersRunning() throws Exception {
        known = new ClusterHome(home).cluster(ClusterName.DEFAULT);
        try (LocalCluster earlier = LocalCluster.open(known.folder(), NodeRuntime.find(), _ -> {})) {
            earlier.start();
            earlier.awaitReady(START);
            earlier.keepRunning();
        }
    }

    @AfterAll
    static void tearDown() throws Exception {
        if (known.readStatus().isRunning()) {
            new RunningCluster(known).execute(new ClusterCommand.Down(), NodeRuntime.find());
        }
    }

    @Start
    void start(Stage stage) {
        wiring = new Wiring(stage, Optional.of(home), Settings.defaults());
        wiring.window().show();
    }

    @Test
    void opensDetachedClusterAndCanStopItOnExit(FxRobot robot) throws Exception {
        ProcessDriver driver = new ProcessDriver(robot, wiring);
        List<Long> pids = pids();
        assertThat(pids).hasSize(3);
        driver.await("the cluster is shown", START, driver::hasWorkspace);

        driver.await("live", START, () -> driver.shows("Live"));
        assertThat(pids()).isEqualTo(pids);
        assertThat(known.readStatus().ownership()).isEqualTo(ClusterStatus.Ownership.DETACHED);
        CheckMenuItem keep = (CheckMenuItem) driver.menuItem(AppCommand.KEEP_RUNNING);
        assertThat(keep.isSelected()).isTrue();
        assertThat(keep.isDisable()).isFalse();

        robot.interact(keep::fire);
        driver.await("the members exit with the app", () -> !keep.isSelected());
        driver.close();

        assertThat(pids).noneMatch(pid -> ProcessHandle.of(pid).isPresent());
        assertThat(known.readStatus().ownership()).isEqualTo(ClusterStatus.Ownership.NONE);
    }

    private static List<Long> pids() throws Exception {
        return known.readStatus().members().stream()
                .flatMap(member -> member.state().processId().stream())
                .toList();
    }
}
