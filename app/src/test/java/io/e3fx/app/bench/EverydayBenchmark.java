package io.e3fx.app.bench;

import static io.e3fx.app.bench.MemoryBenchmark.residentMebibytes;
import static io.e3fx.testkit.ExternalProgram.ETCD;

import io.e3fx.app.Goal;
import io.e3fx.app.GoalChecks;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.SceneChanges;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.robot.Robot;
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
import org.testfx.util.WaitForAsyncUtils;

/** Measures what editing and browsing cost in the whole app. */
@ExtendWith(FxExtension.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Needs(ETCD)
class EverydayBenchmark {

    private static final Duration IDLE_DEADLINE = Duration.ofMinutes(1);
    private static final Duration KEY_REPEAT = Duration.ofMillis(33);
    private static final int WARM_UP_KEYS = 25;
    private static final int MEASURED_KEYS = 25;
    private static final int HELD_KEYS = 50;

    @AutoClose
    private final GoalChecks goals = new GoalChecks();

    @TempDir
    Path folder;

    private int selectedKey;

    /** Runs first, because earlier work in this JVM would raise the size after connecting. */
    @Test
    @Order(1)
    @EnabledOnOs(OS.LINUX)
    void measuresIdleMemoryAfterSavingLargeValue(FxRobot robot) throws Exception {
        try (FarEtcd etcd = new FarEtcd(folder.resolve("etcd"));
                TimedApp app = new TimedApp(robot, folder)) {
            etcd.put("/routes", largeJson());
            app.open(etcd.member().url());
            double connectedMebibytes = residentMebibytes();
            Subscription collector = app.collectWhenIdle();
            try {
                saveThreeTimes(app.driver);
                double activeMebibytes = residentMebibytes();
                double idleMebibytes = awaitIdleMebibytes(connectedMebibytes);
                System.out.printf(
                        "resident MiB: connected %.0f, after the saves %.0f, idle %.0f%n",
                        connectedMebibytes, activeMebibytes, idleMebibytes);
                goals.addRatio(Goal.IDLE_MEMORY, idleMebibytes, connectedMebibytes);
            } finally {
                robot.interact(collector::unsubscribe);
            }
        }
    }

    @Test
    void measuresNextKey(FxRobot robot) throws Exception {
        try (FarEtcd etcd = new FarEtcd(folder.resolve("etcd"));
                TimedApp app = new TimedApp(robot, folder)) {
            for (int number = 0; number <= WARM_UP_KEYS + 2 * MEASURED_KEYS + HELD_KEYS; number++) {
                etcd.put("/routes/%03d".formatted(number), smallJson(number));
            }
            app.open(etcd.member().url());
            ProcessDriver driver = app.driver;
            driver.reveal("/routes/000");
            driver.await("the first key", () -> driver.value().equals(smallJson(0)));
            driver.choose(AppCommand.FOCUS_TREE);
            moveDown(driver, WARM_UP_KEYS);

            goals.addMillis(Goal.NEXT_KEY_FRAME, longestFrameMillis(driver));
            goals.addMillis(Goal.HOLDING_DOWN, heldFrameMillis(driver));

            // Counting comes last, because its listeners take time on the FX thread.
            SceneChanges changes =
                    FxExtension.onFx(() -> new SceneChanges(driver.workspace().getScene()));
            moveDown(driver, MEASURED_KEYS);

            goals.addCount(
                    Goal.NEXT_KEY_NODES,
                    FxExtension.onFx(() -> (double) changes.added().size() / MEASURED_KEYS));
        }
    }

    private static void saveThreeTimes(ProcessDriver driver) {
        driver.reveal("/routes");
        driver.await("the value", () -> driver.texts().stream().anyMatch(text -> text.startsWith("\"all\"")));
        driver.choose(AppCommand.FOCUS_EDITOR);
        driver.press(KeyCode.SHORTCUT, KeyCode.HOME);
        List.of(KeyCode.DOWN, KeyCode.END, KeyCode.LEFT, KeyCode.LEFT).forEach(driver::press);
        for (int save = 1; save <= 3; save++) {
            String name = "all" + "abcdefghij".repeat(save);
            driver.type("abcdefghij");
            driver.press(KeyCode.SHORTCUT, KeyCode.S);
            driver.await("the save", () -> driver.value().contains(name));
        }
    }

    /** Returns the resident size as soon as it meets the goal, or at the deadline. */
    private static double awaitIdleMebibytes(double connectedMebibytes) throws IOException {
        try {
            WaitForAsyncUtils.waitFor(
                    IDLE_DEADLINE.toSeconds(),
                    TimeUnit.SECONDS,
                    () -> Goal.IDLE_MEMORY.isMetBy(residentMebibytes() / connectedMebibytes));
        } catch (TimeoutException _) {
            // The goal's check reports the miss with its figure.
        }
        return residentMebibytes();
    }

    /** Returns the median of each key's longest frame. */
    private double longestFrameMillis(ProcessDriver driver) {
        LongestFrame frame = new LongestFrame();
        driver.robot().interact(() -> driver.workspace().getScene().addPostLayoutPulseListener(frame::endFrame));
        long[] nanos = new long[MEASURED_KEYS];
        for (int key = 0; key < nanos.length; key++) {
            driver.robot().interact(frame::reset);
            moveDown(driver, 1);
            nanos[key] = FxExtension.onFx(() -> frame.longestNanos);
        }
        return GoalChecks.median(nanos) / 1e6;
    }

    /** Returns the mean time per frame. The time per key cannot exceed the key repeat, because a slow app drops frames. */
    private double heldFrameMillis(ProcessDriver driver) {
        AtomicInteger frames = new AtomicInteger();
        Scene scene = driver.workspace().getScene();
        driver.robot().interact(() -> scene.addPostLayoutPulseListener(frames::incrementAndGet));
        frames.set(0);
        long beforeNanos = FxExtension.onFx(EverydayBenchmark::threadCpuNanos);
        for (int key = 0; key < HELD_KEYS; key++) {
            pressDown();
            LockSupport.parkNanos(KEY_REPEAT.toNanos());
        }
        double millis = FxExtension.onFx(() -> (threadCpuNanos() - beforeNanos) / 1e6 / frames.get());
        awaitSelectedKey(driver);
        return millis;
    }

    private void moveDown(ProcessDriver driver, int keys) {
        for (int key = 0; key < keys; key++) {
            pressDown();
            awaitSelectedKey(driver);
        }
    }

    /** Unlike the driver, neither waits nor forces a frame. */
    private void pressDown() {
        selectedKey++;
        Platform.runLater(() -> new Robot().keyType(KeyCode.DOWN));
    }

    private void awaitSelectedKey(ProcessDriver driver) {
        String value = smallJson(selectedKey);
        driver.await("the selected key", () -> driver.value().equals(value));
    }

    private static long threadCpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static String largeJson() {
        return IntStream.range(0, 16_000)
                .mapToObj(
                        id -> "{\"id\":%d,\"uri\":\"/api/orders/%d\",\"methods\":[\"GET\",\"PUT\"]}".formatted(id, id))
                .collect(Collectors.joining(",", "{\"name\":\"all\",\"routes\":[", "]}"));
    }

    private static String smallJson(int number) {
        return IntStream.range(0, 30)
                .mapToObj(field -> "  \"limit%d\": %d".formatted(field, number + field))
                .collect(Collectors.joining(",\n", "{\n", "\n}"));
    }

    /** Tracks the most CPU time that the FX thread has used between two frames. Confined to that thread. */
    private static final class LongestFrame {
        private long startNanos;
        private long longestNanos;

        void reset() {
            startNanos = threadCpuNanos();
            longestNanos = 0;
        }

        void endFrame() {
            long endNanos = threadCpuNanos();
            longestNanos = Math.max(longestNanos, endNanos - startNanos);
            startNanos = endNanos;
        }
    }
}
