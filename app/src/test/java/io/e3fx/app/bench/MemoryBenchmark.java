package io.e3fx.app.bench;

import static io.e3fx.app.bench.BulkBenchmark.choose;
import static io.e3fx.app.bench.BulkBenchmark.confirm;
import static io.e3fx.app.bench.BulkBenchmark.finish;
import static io.e3fx.app.bench.BulkBenchmark.run;
import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Goal;
import io.e3fx.app.GoalChecks;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import javafx.scene.input.KeyCode;
import javafx.util.Subscription;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

/**
 * Measures the resident memory of this JVM, with the whole app on real etcd. The methods run in the order of their
 * limits, because each leaves compiled code and loaded classes behind.
 *
 * <p>It needs Linux. We aim at 320 MiB after 30 untouched minutes, and at peaks of 600 MiB with a million keys and 500
 * MiB with an undo.
 */
@ExtendWith(FxExtension.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 1, unit = TimeUnit.HOURS)
@EnabledOnOs(OS.LINUX)
@Needs(ETCD)
class MemoryBenchmark {
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final int IDLE_MINUTES = Integer.getInteger("e3fx.bench.minutes", 30);
    private static final int VALUE_BYTES = 256;

    @AutoClose
    private final GoalChecks goals = new GoalChecks();

    @TempDir
    Path folder;

    @Test
    @Order(1)
    void measuresUntouchedApp(FxRobot robot) throws Exception {
        try (FarEtcd etcd = filled(200);
                TimedApp app = new TimedApp(robot, folder)) {
            app.open(etcd.member().url());
            Subscription collector = app.collectWhenIdle();
            try {
                Thread.sleep(Duration.ofMinutes(1));
                double firstMebibytes = residentMebibytes();
                Thread.sleep(Duration.ofMinutes(IDLE_MINUTES - 1));
                double lastMebibytes = residentMebibytes();
                goals.addCount(Goal.UNTOUCHED_MEMORY, lastMebibytes);
                goals.addRatio(Goal.UNTOUCHED_GROWTH, lastMebibytes, firstMebibytes);
            } finally {
                robot.interact(collector::unsubscribe);
            }
        }
    }

    @Test
    @Order(2)
    void measuresUndoOfDeleteOf100000Keys(FxRobot robot) throws Exception {
        int keys = 100_000;
        try (FarEtcd etcd = filled(keys);
                TimedApp app = new TimedApp(robot, folder)) {
            resetPeak();
            ProcessDriver driver = browse(app, etcd, keys);
            choose(AppCommand.DELETE, driver);
            finish(() -> confirm(driver), driver);
            assertThat(etcd.countBelow("/a")).isZero();
            finish(() -> run(ChangesTool.UNDO, driver), driver);
            assertThat(etcd.countBelow("/a")).isEqualTo(keys);
            goals.addCount(Goal.UNDO_PEAK, mebibytes("VmHWM"));
        }
    }

    @Test
    @Order(3)
    void measuresBrowsingPreviewingAndExportingAMillionKeys(FxRobot robot) throws Exception {
        int keys = Integer.getInteger("e3fx.bench.keys", 1_000_000);
        Path file = folder.resolve("export.json");
        try (FarEtcd etcd = filled(keys);
                TimedApp app = new TimedApp(robot, folder)) {
            resetPeak();
            ProcessDriver driver = browse(app, etcd, keys);
            choose(AppCommand.DELETE, driver);
            awaitCount(driver, "This deletes %,d keys.", keys);
            driver.press(KeyCode.ESCAPE);
            choose(AppCommand.EXPORT, driver);
            awaitCount(driver, "%,d keys. Read at revision", keys);
            driver.enter("#export-place", file.toString());
            confirm(driver);
            driver.await("the file", LONG, () -> Files.exists(file));
            assertThat(Files.size(file)).isGreaterThan((long) keys * VALUE_BYTES);
            goals.addCount(Goal.MILLION_KEYS_PEAK, mebibytes("VmHWM"));
        }
    }

    private FarEtcd filled(int keys) throws Exception {
        FarEtcd etcd = new FarEtcd(folder.resolve("etcd"));
        etcd.fill(keys, MemoryBenchmark::key, VALUE_BYTES);
        return etcd;
    }

    private static String key(int number) {
        return "/a/device-%07d".formatted(number);
    }

    /** Opens the cluster, and loads all keys into its tree. */
    private static ProcessDriver browse(TimedApp app, FarEtcd etcd, int keys) {
        app.open(etcd.member().url());
        ProcessDriver driver = app.driver;
        driver.robot().interact(() -> driver.workspace().keys().open(TreePath.of("/a")));
        driver.await("the last key", LONG, () -> driver.isInTree(key(keys - 1)));
        return driver;
    }

    private static void awaitCount(ProcessDriver driver, String format, int keys) {
        String text = String.format(Locale.ROOT, format, keys);
        driver.await(text, LONG, () -> driver.showsPartly(text));
    }

    /** Drops the garbage of filling etcd, and makes the kernel forget the peak so far. */
    private static void resetPeak() throws IOException {
        System.gc();
        Files.writeString(Path.of("/proc/self/clear_refs"), "5");
    }

    static double residentMebibytes() throws IOException {
        return mebibytes("VmRSS");
    }

    private static double mebibytes(String field) throws IOException {
        String line = Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(each -> each.startsWith(field + ":"))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(line.replaceAll("\\D", "")) / 1024.0;
    }
}
