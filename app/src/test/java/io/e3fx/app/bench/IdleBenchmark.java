package io.e3fx.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.CuttableProxy;
import io.e3fx.app.Goal;
import io.e3fx.app.GoalChecks;
import io.e3fx.app.OneMember;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Wiring;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.stage.Stage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/**
 * Measures what an idle app and an idle local cluster cost, beside real etcd.
 *
 * <p>Run it with {@code -Pbench,display} on a Linux display that has a window manager, because the app slows JavaFX's
 * pulse timer only on GTK. Each method takes up to five minutes. We aim at 2.5 times the CPU time of three etcd
 * members, 80 MiB of private memory for a member, and 60 kB a minute from a member.
 */
@ExtendWith(FxExtension.class)
class IdleBenchmark {

    private static final Duration WARM_UP = Duration.ofSeconds(30);
    private static final int SECONDS = Integer.getInteger("e3fx.bench.seconds", 120);
    private static final Pattern REQUESTS = Pattern.compile(
            "^(?:grpc_server_msg_received|promhttp_metric_handler_requests)_total\\{.*} (\\d+)$", Pattern.MULTILINE);

    private record Load(double requestsPerMinute, double cpuPercent, double memberCpuPercent) {}

    @AutoClose
    private final GoalChecks goals = new GoalChecks();

    @TempDir
    Path home;

    private final List<Endpoint> members = threeAddresses();
    private final List<Process> processes = new ArrayList<>();
    private Stage stage;
    private Wiring wiring;

    @Start
    void start(Stage shown) throws Exception {
        LocalCluster.open(localFolder(), ClusterSpec.of(3, FreePorts.next()), NodeRuntime.find(), _ -> {})
                .close();
        stage = shown;
        wiring = new Wiring(stage, Optional.of(home), Settings.defaults());
        wiring.window().show();
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void measuresVisibleAndMinimizedWindow(FxRobot robot, @TempDir Path data) throws Exception {
        ProcessDriver driver = new ProcessDriver(robot, wiring);
        try {
            startEtcd(data);
            robot.interact(() ->
                    wiring.window().openRemote(ConnectionSettings.of(members).with(ApiVersion.V3)));
            driver.requireLive(ApiVersion.V3);
            System.out.println("visible: " + measure());
            robot.interact(() -> stage.setIconified(true));
            Load minimized = measure();
            System.out.println("minimized: " + minimized);

            assertThat(minimized.requestsPerMinute()).isGreaterThanOrEqualTo(1.0);
            goals.addCount(Goal.IDLE_REQUESTS, minimized.requestsPerMinute());
            if (FxExtension.IS_HEADLESS) {
                System.out.println("The CPU goal needs a display: the app slows the pulse timer only on GTK.");
            } else {
                goals.addRatio(Goal.IDLE_CPU, minimized.cpuPercent(), minimized.memberCpuPercent());
            }
        } finally {
            processes.forEach(process -> process.destroyForcibly().onExit().join());
            driver.close();
        }
    }

    /** Measures from the second minute on, as the members compile their startup code in the first. */
    @Test
    @EnabledOnOs(OS.LINUX)
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void measuresLocalCluster(FxRobot robot, @TempDir Path data) throws Exception {
        ProcessDriver driver = new ProcessDriver(robot, wiring);
        try {
            startEtcd(data);
            driver.click("#start-local");
            driver.requireLive(ApiVersion.V3);
            Thread.sleep(Duration.ofMinutes(1));
            List<ProcessHandle> local = new ClusterFiles(localFolder()).runningProcesses();
            assertThat(local).hasSize(3);
            List<ProcessHandle> ours = new ArrayList<>(local);
            ours.add(ProcessHandle.current());
            List<ProcessHandle> etcd = processes.stream().map(Process::toHandle).toList();
            double oursBefore = cpuSeconds(ours);
            double etcdBefore = cpuSeconds(etcd);

            Thread.sleep(Duration.ofSeconds(SECONDS));

            goals.addRatio(Goal.IDLE_LOCAL_CPU, cpuSeconds(ours) - oursBefore, cpuSeconds(etcd) - etcdBefore);
            for (ProcessHandle member : local) {
                goals.addCount(Goal.IDLE_MEMBER_MEMORY, OneMember.anonymousBytes(member.pid()) / (double) (1 << 20));
            }
        } finally {
            processes.forEach(process -> process.destroyForcibly().onExit().join());
            driver.close();
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void measuresTrafficFromOneMember(FxRobot robot, @TempDir Path data) throws Exception {
        ProcessDriver driver = new ProcessDriver(robot, wiring);
        try (CuttableProxy toEtcd = new CuttableProxy();
                CuttableProxy toOurs = new CuttableProxy();
                OneMember etcd = OneMember.ofEtcd(data.resolve("etcd"), toEtcd.port());
                OneMember ours = OneMember.ofOurs(data.resolve("ours"), toOurs.port())) {
            goals.addCount(Goal.IDLE_ETCD_TRAFFIC, kilobytesPerMinute(driver, etcd, toEtcd));
            goals.addCount(Goal.IDLE_TRAFFIC, kilobytesPerMinute(driver, ours, toOurs));
        } finally {
            driver.close();
        }
    }

    private double kilobytesPerMinute(ProcessDriver driver, OneMember member, CuttableProxy link)
            throws InterruptedException {
        link.connect(member.awaitReady().port());
        ConnectionSettings access =
                ConnectionSettings.of(Endpoint.parseList(link.url())).with(ApiVersion.V3);
        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.requireLive(ApiVersion.V3);
        Thread.sleep(WARM_UP);
        long before = link.responseBytes();
        Thread.sleep(Duration.ofSeconds(SECONDS));
        long bytes = link.responseBytes() - before;
        assertThat(bytes).isPositive();
        return bytes / 1e3 * 60 / SECONDS;
    }

    private Path localFolder() {
        return new ClusterHome(home).folder(ClusterName.DEFAULT);
    }

    private static List<Endpoint> threeAddresses() {
        return Stream.generate(() -> Endpoint.parse("http://127.0.0.1:" + FreePorts.next()))
                .limit(3)
                .toList();
    }

    private void startEtcd(Path data) throws IOException {
        List<Endpoint> peers = threeAddresses();
        String cluster = IntStream.range(0, peers.size())
                .mapToObj(i -> "m" + i + "=" + peers.get(i))
                .collect(Collectors.joining(","));
        for (int i = 0; i < peers.size(); i++) {
            processes.add(new ProcessBuilder(
                            ExternalProgram.ETCD.path(),
                            "--name=m" + i,
                            "--data-dir=" + data.resolve("m" + i),
                            "--listen-client-urls=" + members.get(i),
                            "--advertise-client-urls=" + members.get(i),
                            "--listen-peer-urls=" + peers.get(i),
                            "--initial-advertise-peer-urls=" + peers.get(i),
                            "--initial-cluster=" + cluster)
                    .redirectErrorStream(true)
                    .redirectOutput(data.resolve("log" + i).toFile())
                    .start());
        }
    }

    private Load measure() throws IOException, InterruptedException {
        Duration duration = Duration.ofSeconds(SECONDS);
        Thread.sleep(WARM_UP);
        // The members count these scrapes too.
        long requestsBefore = requests() + members.size();
        double appBefore = cpuSeconds(ProcessHandle.current());
        double memberBefore = meanMemberCpuSeconds();
        Thread.sleep(duration);
        double cpuPercent = 100 * (cpuSeconds(ProcessHandle.current()) - appBefore) / SECONDS;
        double memberCpuPercent = 100 * (meanMemberCpuSeconds() - memberBefore) / SECONDS;
        return new Load(60.0 * (requests() - requestsBefore) / SECONDS, cpuPercent, memberCpuPercent);
    }

    private double meanMemberCpuSeconds() {
        return processes.stream()
                .mapToDouble(member -> cpuSeconds(member.toHandle()))
                .average()
                .orElseThrow();
    }

    private static double cpuSeconds(List<ProcessHandle> all) {
        return all.stream().mapToDouble(IdleBenchmark::cpuSeconds).sum();
    }

    private static double cpuSeconds(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }

    private long requests() throws IOException {
        long sum = 0;
        for (Endpoint member : members) {
            try (InputStream metrics = member.uri().resolve("/metrics").toURL().openStream()) {
                sum += REQUESTS.matcher(new String(metrics.readAllBytes(), StandardCharsets.UTF_8))
                        .results()
                        .mapToLong(line -> Long.parseLong(line.group(1)))
                        .sum();
            }
        }
        return sum;
    }
}
