package io.e3fx.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Goal;
import io.e3fx.app.GoalChecks;
import io.e3fx.app.KitClusterControl;
import io.e3fx.app.KitWindow;
import io.e3fx.app.local.ClusterControl;
import io.e3fx.app.local.ClusterTexts;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Measures the heap that closed tabs leave behind. Run it on a display, to include the renderer's images. */
class ClosedTabsBenchmark extends KitWindow {

    private static final int ROUNDS = 20;

    private final List<WeakReference<Workspace>> closed = new ArrayList<>();

    @AutoClose
    private final GoalChecks goals = new GoalChecks();

    @Override
    public ClusterControl localCluster(Path folder, ClusterTexts texts) {
        return new KitClusterControl(folder, kit.cluster(3), kit.clock());
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void closedTabsAreCollected() {
        put("/app/key", "{\"a\": 1}");
        driver.robot().interact(() -> {
            wiring.window().window().setWidth(1366);
            wiring.window().window().setHeight(768);
        });
        Runnable local = wiring.window()::startLocalCluster;
        Runnable remote = () -> wiring.window().openRemote(access(ApiVersion.V3));
        // The first tab also loads classes, styles and fonts.
        openAndClose(local);
        long beforeBytes = heapBytes();

        for (int round = 0; round < ROUNDS; round++) {
            openAndClose(round % 2 == 0 ? local : remote);
        }

        driver.advance(Duration.ofSeconds(10));
        long growthBytes = heapBytes() - beforeBytes;
        System.out.printf("%d tabs added %.1f MB%n", ROUNDS, growthBytes / 1e6);
        assertThat(closed).allMatch(page -> page.refersTo(null));
        goals.addCount(Goal.CLOSED_TABS, growthBytes / 1e6);
    }

    private void openAndClose(Runnable open) {
        driver.robot().interact(open);
        driver.requireLive(ApiVersion.V3);
        Workspace page = driver.workspace();
        driver.reveal("/app/key");
        for (PaletteAction action : FxExtension.onFx(((ToolPanes) page.getCenter())::paletteActions)) {
            driver.robot().interact(action.run());
        }
        while (driver.hasWorkspace()) {
            driver.choose(AppCommand.CLOSE_TAB);
        }
        closed.add(new WeakReference<>(page));
    }

    private static long heapBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
