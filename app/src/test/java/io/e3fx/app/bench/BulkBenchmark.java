package io.e3fx.app.bench;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ProcessDriver;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.keys.changes.Task;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.Key;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.task.WrittenKeys;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.undo.JournaledKeys;
import io.e3fx.testkit.Needs;
import io.e3fx.text.Sizes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.application.Platform;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.testfx.api.FxRobot;
import org.testfx.util.WaitForAsyncUtils;

/**
 * Measures changes of many keys in the app on real etcd; see docs/CONTRIBUTING.md. It checks results, but
 * not times. {@code e3fx.bench.keys} lists the sizes. The pipe needs a built {@code e3fx} script in
 * {@code e3fx.command}.
 *
 * <p>Each time includes the preview. The references are {@code etcdctl make-mirror}, and {@code export -} into
 * {@code import -}. When all processes share two cores, the figures vary by up to 70%.
 */
@ExtendWith(FxExtension.class)
@Timeout(value = 1, unit = TimeUnit.HOURS)
@Needs({ETCD, ETCDCTL})
class BulkBenchmark {
    private static final MarkdownTable TABLE = new MarkdownTable();
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final OperationLimits LIMITS = OperationLimits.defaults();
    private static final Transfer.Route ROUTE = new Transfer.Route(TreePath.of("/a"), TreePath.of("/a"));

    @TempDir
    Path folder;

    static IntStream sizes() {
        return Stream.of(System.getProperty("e3fx.bench.keys", "100000,1000000").split(","))
                .mapToInt(Integer::parseInt);
    }

    @AfterAll
    static void printTable() {
        System.out.println(
                TABLE + "maximum heap: " + Sizes.text(Runtime.getRuntime().maxMemory()));
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void app(int keys, FxRobot robot) throws Throwable {
        try (FarEtcd source = filled(keys);
                FarEtcd etcd = etcd("destination");
                TimedApp app = new TimedApp(robot, folder)) {
            app.open(etcd.member().url());
            ProcessDriver driver = app.driver;
            measure("copy from another cluster", keys, etcd, () -> copy(source, driver));
            assertThat(etcd.countBelow("/a")).isEqualTo(keys);
            measure("compare with another cluster", keys, etcd, () -> {
                try (Differences found = planner(driver)
                        .compareDirectory(source.keys(), Plan.Kind.IMPORT, ROUTE, TreePlanner.Scope.BOTH)) {
                    assertThat(found.rows(KeyDifference.Kind.SAME).cardinality())
                            .isEqualTo(keys);
                }
            });
            measure("delete", keys, etcd, () -> {
                choose(AppCommand.DELETE, driver);
                finish(() -> confirm(driver), driver);
            });
            assertThat(etcd.countBelow("/a")).isZero();
            measure("undo the delete", keys, etcd, () -> finish(() -> run(ChangesTool.UNDO, driver), driver));
            assertThat(etcd.countBelow("/a")).isEqualTo(keys);
            measure("move", keys, etcd, () -> {
                choose(AppCommand.RENAME, driver);
                driver.enter("#transfer-place", "/b");
                confirm(driver);
                finish(() -> confirm(driver), driver);
            });
            assertThat(etcd.countBelow("/b")).isEqualTo(keys);
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "e3fx.command", matches = ".+")
    void copyAgainstMakeMirror(FxRobot robot) throws Throwable {
        int keys = 100_000;
        try (FarEtcd source = filled(keys);
                FarEtcd etcd = etcd("destination");
                TimedApp app = new TimedApp(robot, folder)) {
            String from = "--endpoints=" + source.member().url();
            String to = etcd.member().url();
            String e3fx = System.getProperty("e3fx.command");
            measure("`etcdctl make-mirror`", keys, etcd, () -> {
                Process mirror = new ProcessBuilder(ETCDCTL.path(), from, "make-mirror", "--prefix=/a/", to).start();
                try {
                    WaitForAsyncUtils.waitFor(
                            10,
                            TimeUnit.MINUTES,
                            () -> etcd.keys().get(Key.of(key(keys - 1))).isPresent());
                } finally {
                    mirror.destroy();
                }
            });
            assertThat(etcd.deleteBelow("/a")).isEqualTo(keys);
            measure("`export -` into `import -`", keys, etcd, () -> {
                List<Process> pipe = ProcessBuilder.startPipeline(List.of(
                        new ProcessBuilder(e3fx, "export", "-", "--prefix=/a", from),
                        new ProcessBuilder(e3fx, "import", "-", "--endpoints=" + to)));
                assertThat(pipe.getLast().waitFor()).isZero();
            });
            assertThat(etcd.deleteBelow("/a")).isEqualTo(keys);
            app.open(to);
            measure("the same copy in the app", keys, etcd, () -> copy(source, app.driver));
            assertThat(etcd.deleteBelow("/a")).isEqualTo(keys);
        }
    }

    private FarEtcd etcd(String name) throws IOException, InterruptedException {
        return new FarEtcd(folder.resolve(name), "--unsafe-no-fsync=false", "--quota-backend-bytes=8000000000");
    }

    private FarEtcd filled(int keys) throws Exception {
        FarEtcd etcd = etcd("source");
        etcd.fill(keys, BulkBenchmark::key, 256);
        return etcd;
    }

    static String key(int number) {
        return "/a/%03d/%04d".formatted(number / 10_000, number % 10_000);
    }

    private static JournaledKeys keys(ProcessDriver driver) {
        return FxExtension.onFx(() -> driver.workspace().cluster().access());
    }

    private static TreePlanner planner(ProcessDriver driver) {
        return new TreePlanner(keys(driver), LIMITS, InstantSource.system());
    }

    private static void copy(FarEtcd source, ProcessDriver driver) throws Exception {
        try (Plan plan = planner(driver).plan(source.keys(), new Transfer(Plan.Kind.IMPORT, List.of(ROUTE)))) {
            TaskLabel label = new TaskLabel(TaskLabel.Activity.COPY, "/a");
            JournaledKeys entry = keys(driver).asOneEntry(label);
            Job job = monitor -> new PlanRun(
                            TreePlanner.destination(entry.withRetries(() -> false)),
                            plan,
                            LIMITS,
                            InstantSource.system())
                    .run(monitor);
            finish(
                    () -> FxExtension.onFx(() -> driver.workspace()
                            .cluster()
                            .tasks()
                            .start(label, job, report -> ChangeResult.of(label, report, WrittenKeys.NONE), _ -> {})),
                    driver);
        }
    }

    static void choose(AppCommand command, ProcessDriver driver) {
        driver.await("the directory", LONG, () -> driver.isInTree("/a"));
        driver.reveal("/a");
        driver.await(
                "the selection",
                LONG,
                () -> driver.workspace().keys().selectedKeys().equals(List.of(ROUTE.source())));
        run(command, driver);
    }

    static void run(AppCommand command, ProcessDriver driver) {
        driver.await("the command", LONG, () -> !driver.menuItem(command).isDisable());
        driver.choose(command);
    }

    static void confirm(ProcessDriver driver) {
        driver.await("the dialog", LONG, () -> driver.isUsable("#dialog-action"));
        driver.robot()
                .interact(() ->
                        driver.robot().lookup("#dialog-action").queryButton().fire());
    }

    /** Starts a task, and waits until it has ended without a failure. */
    static void finish(Runnable start, ProcessDriver driver) {
        List<Task> tasks =
                FxExtension.onFx(() -> driver.workspace().cluster().tasks().tasks());
        int count = FxExtension.onFx(tasks::size);
        start.run();
        driver.await(
                "the task",
                LONG,
                () -> tasks.size() > count && !tasks.getFirst().isRunning());
        assertThat(((Task.State.Finished) FxExtension.onFx(tasks::getFirst).state()).report())
                .matches(TaskReport::isAllDone);
    }

    private static void measure(String what, int keys, FarEtcd etcd, Executable work) throws Throwable {
        Queue<Long> pauses = new ConcurrentLinkedQueue<>();
        Timing timing = time(etcd, due -> Platform.runLater(() -> pauses.add(System.nanoTime() - due)), work);
        TABLE.put(
                what,
                String.format(Locale.ROOT, "%,d keys", keys),
                "%.1f s; put %,d ms; window %,d ms",
                timing.seconds(),
                timing.putMillis(),
                p99Millis(pauses));
    }

    /** The duration of some work, and the p99 of the puts during it. */
    record Timing(double seconds, long putMillis) {}

    /** Times the work. Every 50 ms, another client puts a key, and {@code onProbe} receives when that was due. */
    static Timing time(FarEtcd etcd, LongConsumer onProbe, Executable work) throws Throwable {
        Queue<Long> puts = new ConcurrentLinkedQueue<>();
        long startNanos = System.nanoTime();
        double seconds;
        try (ExecutorService clients = Executors.newCachedThreadPool();
                ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
            Runnable probe = () -> {
                long dueNanos = System.nanoTime();
                onProbe.accept(dueNanos);
                var _ = clients.submit(() -> {
                    try {
                        etcd.put("/other", "");
                    } finally {
                        puts.add(System.nanoTime() - dueNanos);
                    }
                    return true;
                });
            };
            var _ = timer.scheduleAtFixedRate(probe, 0, 50, TimeUnit.MILLISECONDS);
            work.execute();
            seconds = (System.nanoTime() - startNanos) / 1e9;
        }
        return new Timing(seconds, p99Millis(puts));
    }

    private static long p99Millis(Queue<Long> nanos) {
        List<Long> sorted = nanos.stream().sorted().toList();
        return sorted.get(sorted.size() * 99 / 100) / 1_000_000;
    }
}
