package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.local.ClusterControl;
import io.e3fx.app.local.ClusterTexts;
import io.e3fx.app.local.LocalClusterControl;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.testkit.DefaultPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** Real members keep running after the app exits, and the next launch adopts them. */
@Timeout(300)
@ExtendWith(FxExtension.class)
@ExtendWith(DefaultPorts.class)
class AppDetachedClusterIT {

    private static final Duration START = Duration.ofSeconds(60);

    @TempDir
    private static Path home;

    private static KnownCluster known;
    private Wiring wiring;
    private ToastLog toasts;

    /** Runs an app that starts the members, sets them to keep running, and exits. */
    @BeforeAll
    static void leaveMembersRunning() {
        known = new ClusterHome(home).cluster(ClusterName.DEFAULT);
        try (LocalClusterControl earlier = new LocalClusterControl(known.folder(), new ClusterTexts(Texts.load()))) {
            assertThat(earlier.start(ClusterSpec.ANY, _ -> {}, _ -> {}, _ -> {}))
                    .isInstanceOfSatisfying(
                            ClusterControl.Outcome.Ready.class,
                            ready -> assertThat(ready.origin()).isEqualTo(ClusterControl.Origin.STARTED));
            assertThat(earlier.setLifetime(ClusterControl.Lifetime.DETACHED)).isEmpty();
        }
    }

    @AfterAll
    static void tearDown() {
        try (LocalClusterControl last = new LocalClusterControl(known.folder(), new ClusterTexts(Texts.load()))) {
            last.adopt(_ -> {});
            last.stopAll();
        }
    }

    @Start
    void start(Stage stage) {
        wiring = new Wiring(stage, Optional.of(home), Settings.defaults());
        wiring.window().show();
        toasts = new ToastLog();
    }

    @Test
    void nextLaunchAdoptsMembersAndCanStopThemOnExit(FxRobot robot) throws Exception {
        ProcessDriver driver = new ProcessDriver(robot, wiring);
        List<Long> pids = pids();
        assertThat(pids).hasSize(3);
        driver.await("the cluster is shown", START, driver::hasWorkspace);
        driver.await("the message is shown", () -> toasts.contains("left running"));
        driver.await("live", START, () -> driver.shows("Live"));
        assertThat(pids()).isEqualTo(pids);
        CheckMenuItem keep = keep(robot);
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

    private static CheckMenuItem keep(FxRobot robot) {
        MenuBar bar = robot.lookup((MenuBar each) -> true).query();
        List<MenuItem> items = bar.getMenus().stream()
                .flatMap(menu -> menu.getItems().stream())
                .toList();
        return (CheckMenuItem) items.stream()
                .filter(item -> "menu-keep-running".equals(item.getId()))
                .findFirst()
                .orElseThrow();
    }
}
