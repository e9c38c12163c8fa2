package io.e3fx.app;

import static io.e3fx.testkit.ExternalProgram.ETCD;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.input.KeyCode;
import javafx.util.Subscription;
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

/** Measures what editing and browsing cost in the whole app, as a ratio and a count that do not depend on the CPU. */
@ExtendWith(FxExtension.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Needs(ETCD)
class EverydayBenchmark {

    private static final Duration IDLE_TIME = Duration.ofMinutes(1);
    private static final int WARM_UP_KEYS = 3;
    private static final int MEASURED_KEYS = 10;

    @TempDir
    Path folder;

    /** Runs first, because earlier work in this JVM would raise the size after connecting. */
    @Test
    @Order(1)
    @EnabledOnOs(OS.LINUX)
    void measuresIdleMemoryAfterSavingLargeValue(FxRobot robot) throws Exception {
        try (FarEtcd etcd = new FarEtcd(folder.resolve("etcd"));
                TimedApp app = new TimedApp(robot, folder)) {
            etcd.put("/routes", largeJson());
            app.open(etcd.member().url());
            long connectedMebibytes = residentMebibytes();
            Subscription collector = app.collectWhenIdle();
            try {
                saveThreeTimes(app.driver);
                long activeMebibytes = residentMebibytes();
                Thread.sleep(IDLE_TIME);
                long idleMebibytes = residentMebibytes();
                System.out.printf(
                        "resident MiB: connected %d, after the saves %d, idle %d%n",
                        connectedMebibytes, activeMebibytes, idleMebibytes);
                Goal.IDLE_MEMORY.check(100.0 * idleMebibytes / connectedMebibytes);
            } finally {
                robot.interact(collector::unsubscribe);
            }
        }
    }

    @Test
    void countsNodesAddedByNextKey(FxRobot robot) throws Exception {
        try (FarEtcd etcd = new FarEtcd(folder.resolve("etcd"));
                TimedApp app = new TimedApp(robot, folder)) {
            for (int number = 0; number <= WARM_UP_KEYS + MEASURED_KEYS; number++) {
                etcd.put("/routes/%02d".formatted(number), smallJson(number));
            }
            app.open(etcd.member().url());
            ProcessDriver driver = app.driver;
            driver.reveal("/routes/00");
            driver.await("the first key", () -> driver.value().equals(smallJson(0)));
            driver.choose(AppCommand.FOCUS_TREE);
            moveDown(driver, 0, WARM_UP_KEYS);

            AddedNodes added = new AddedNodes();
            var _ = FxExtension.onFx(
                    () -> added.observe(driver.workspace().getScene().getRoot()));
            moveDown(driver, WARM_UP_KEYS, MEASURED_KEYS);

            Goal.NEXT_KEY_NODES.check(FxExtension.onFx(() -> (double) added.count / MEASURED_KEYS));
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

    private static void moveDown(ProcessDriver driver, int from, int keys) {
        for (int step = 1; step <= keys; step++) {
            String value = smallJson(from + step);
            driver.press(KeyCode.DOWN);
            driver.await("the next key", () -> driver.value().equals(value));
        }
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

    private static long residentMebibytes() throws IOException {
        String resident = Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(resident.replaceAll("\\D", "")) / 1024;
    }

    /** Counts the nodes that enter the scene, each of which JavaFX must style. Confined to the FX thread. */
    private static final class AddedNodes implements ListChangeListener<Node> {
        private final Set<Parent> observed = new HashSet<>();
        private int count;

        /** Observes a subtree, and returns the number of its nodes. */
        int observe(Node node) {
            if (!(node instanceof Parent parent)) {
                return 1;
            }
            if (observed.add(parent)) {
                parent.getChildrenUnmodifiable().addListener(this);
            }
            return 1
                    + parent.getChildrenUnmodifiable().stream()
                            .mapToInt(this::observe)
                            .sum();
        }

        @Override
        public void onChanged(Change<? extends Node> change) {
            while (change.next()) {
                count += change.getAddedSubList().stream()
                        .filter(node ->
                                node.getScene() != null && !change.getRemoved().contains(node))
                        .mapToInt(this::observe)
                        .sum();
            }
        }
    }
}
