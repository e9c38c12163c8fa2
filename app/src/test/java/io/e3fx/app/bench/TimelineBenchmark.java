package io.e3fx.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.OneMember;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.StallMeter;
import io.e3fx.app.Wiring;
import io.e3fx.app.cluster.timeline.TimelineChart;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.testkit.FreePorts;
import io.e3fx.testkit.Writes;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.scene.control.CheckBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/**
 * Benchmarks the app in two scenarios. In the first, real etcd receives 200 writes per second while the timeline is
 * alternately shown and hidden. In the second, the app is idle on a local cluster. {@code -De3fx.bench.seconds} sets
 * the duration of the load; the idle phases take a quarter of that time.
 */
@ExtendWith(FxExtension.class)
class TimelineBenchmark {

    private static final Duration LOAD = Duration.ofSeconds(Integer.getInteger("e3fx.bench.seconds", 1_200));
    private static final int STEPS = 10;
    private static final int EVENTS_PER_SECOND = 200;
    private static final int KEYS = 1_000;
    private static final int WRITERS = 16;

    @TempDir
    Path home;

    private Wiring wiring;
    private ProcessDriver driver;
    private TimelineChart chart;

    @Start
    void start(Stage stage) throws Exception {
        LocalCluster.open(
                        new ClusterHome(home).folder(ClusterName.DEFAULT),
                        ClusterSpec.of(3, FreePorts.next()),
                        NodeRuntime.find(),
                        _ -> {})
                .close();
        wiring = new Wiring(stage, Optional.of(home), Settings.defaults());
        wiring.window().show();
    }

    @AfterEach
    void tearDown() throws InterruptedException {
        driver.close();
    }

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void measuresTimelineUnderWriteLoad(FxRobot robot) throws Exception {
        driver = new ProcessDriver(robot, wiring);
        try (OneMember etcd = OneMember.ofEtcd(home.resolve("etcd")).awaitReady()) {
            ConnectionSettings access =
                    ConnectionSettings.of(Endpoint.parseList(etcd.url())).with(ApiVersion.V3);
            robot.interact(() -> wiring.window().openRemote(access));
            robot.interact(openTimeline()::fire);
            load();
        }
    }

    /** Opens the timeline and returns the check box of the write probe. */
    private CheckBox openTimeline() {
        driver.requireLive(ApiVersion.V3);
        driver.open("timeline");
        chart = driver.robot().lookup("#timeline-chart").query();
        return driver.robot().lookup("#timeline-probe").query();
    }

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void measuresIdleAppOnLocalCluster(FxRobot robot) throws Exception {
        driver = new ProcessDriver(robot, wiring);
        driver.click("#start-local");
        CheckBox probe = openTimeline();
        driver.open("keys");
        Thread.sleep(LOAD.dividedBy(20));
        idle("timeline hidden, probe on (the default)", LOAD.dividedBy(10));
        robot.interact(probe::fire);
        idle("timeline hidden, probe off", LOAD.dividedBy(20));
        robot.interact(probe::fire);
        driver.open("timeline");
        idle("timeline shown, probe on", LOAD.dividedBy(20));
    }

    private void load() throws Exception {
        System.out.println("second  timeline  events/s  draws  heap after GC, MiB  platform threads");
        try (V3Client client =
                new V3Client(driver.workspace().cluster().session().access().endpoints(), ClientOptions.defaults())) {
            Duration step = LOAD.dividedBy(STEPS);
            long compacted = 1;
            for (int i = 0; i < STEPS; i++) {
                boolean isShown = i % 2 == 0;
                driver.open(isShown ? "timeline" : "keys");
                long drawsBefore = FxExtension.onFx(chart::drawCount);
                long revision = client.confirm().etcdIndex().orElseThrow();
                double perSecond = write(client, step);
                long draws = FxExtension.onFx(chart::drawCount) - drawsBefore;
                // Compact to stay within the quota. Keep the revisions that this step wrote, because the app's watch
                // may still need them.
                if (revision > compacted) {
                    client.maintenance().compact(revision);
                    compacted = revision;
                }
                System.out.printf(
                        "%6d  %-8s  %8.0f  %5d  %18.1f  %16d%n",
                        step.multipliedBy(i + 1L).toSeconds(),
                        isShown ? "shown" : "hidden",
                        perSecond,
                        draws,
                        StallMeter.usedBytes() / 1048576.0,
                        ManagementFactory.getThreadMXBean().getThreadCount());
                assertThat(isShown || draws == 0)
                        .as("a hidden timeline draws nothing")
                        .isTrue();
            }
        }
    }

    /** Writes keys for the given duration, and returns the writes per second that were reached. */
    private static double write(V3Client client, Duration duration) throws Exception {
        long startNanos = System.nanoTime();
        long endNanos = startNanos + duration.toNanos();
        AtomicInteger next = new AtomicInteger();
        AtomicInteger written = new AtomicInteger();
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<Boolean> writer = () -> {
                while (true) {
                    int number = next.getAndIncrement();
                    long dueNanos = startNanos + number * 1_000_000_000L / EVENTS_PER_SECOND;
                    if (dueNanos - endNanos >= 0 || System.nanoTime() - endNanos >= 0) {
                        return true;
                    }
                    TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
                    Writes.applied(
                            client,
                            Write.put(
                                    TreePath.of("/load/key" + number % KEYS).key(),
                                    Bytes.of("value " + number),
                                    Ttl.NONE));
                    written.incrementAndGet();
                }
            };
            for (Future<Boolean> done : writers.invokeAll(Collections.nCopies(WRITERS, writer))) {
                var _ = done.get();
            }
        }
        return written.get() * 1e9 / (System.nanoTime() - startNanos);
    }

    private void idle(String what, Duration duration) throws InterruptedException {
        List<ProcessHandle> members = ProcessHandle.current().descendants().toList();
        long appBefore = cpuNanos(List.of(ProcessHandle.current()));
        long membersBefore = cpuNanos(members);
        long drawsBefore = FxExtension.onFx(chart::drawCount);
        Thread.sleep(duration);
        System.out.printf(
                "idle, %s: app %.1f %% of a CPU, each member %.1f %%, %d draws%n",
                what,
                100.0 * (cpuNanos(List.of(ProcessHandle.current())) - appBefore) / duration.toNanos(),
                100.0 * (cpuNanos(members) - membersBefore) / duration.toNanos() / 3,
                FxExtension.onFx(chart::drawCount) - drawsBefore);
    }

    private static long cpuNanos(List<ProcessHandle> processes) {
        return processes.stream()
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .mapToLong(Duration::toNanos)
                .sum();
    }
}
