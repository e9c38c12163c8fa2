package io.e3fx.launcher.bench;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static io.e3fx.launcher.cluster.files.ClusterFixture.await;
import static io.e3fx.testkit.ExternalProgram.ETCD;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.spec.StartedMembers;
import io.e3fx.launcher.cluster.spec.StartedMembers.Program;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Benchmarks three e3fx members and three etcd members alternately, with the settings of {@code e3fx up}. Each test
 * writes its rows of the table in docs/performance.md.
 *
 * <p>Except in the "new cluster" row, e3fx is first warmed up with 9 s of each load. Idle figures cover only the
 * member processes, in the second and third minute after startup.
 *
 * <p>No benchmark covers large data. To measure it, load 20,000 values of 100 kB into {@code e3fx up --memory 8g}, in
 * transactions from three clients. Then time a snapshot, a restart and a wipe, and note each member's resident memory,
 * its longest GC pause, and any election.
 */
@Needs(ETCD)
class TableBenchmark {
    private static final int ROUNDS = 3;
    private static final Rounds LOAD = new Rounds(ROUNDS, Duration.ofSeconds(2));

    /** How long each workload runs against e3fx before it is measured, to warm up the JVM. etcd needs no warm-up. */
    private static final Duration WARM_UP = Duration.ofSeconds(9);

    private static final Duration IDLE = Duration.ofMinutes(2);
    private static final int WRITES = 100_000;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void prepare() throws Exception {
        byte[] version = new ProcessBuilder(ETCD.path(), "--version")
                .start()
                .getInputStream()
                .readAllBytes();
        Assumptions.assumeTrue(
                new String(version, StandardCharsets.UTF_8).startsWith("etcd Version: 3.5."),
                "the etcd in the PATH is 3.5");
    }

    /** An e3fx cluster and an etcd cluster that run side by side in separate directories. */
    private record Pair(StartedMembers ours, StartedMembers etcd) implements AutoCloseable {

        static Pair start(String name) throws Exception {
            Pair pair = new Pair(
                    StartedMembers.start(Program.E3FX, folder.resolve(name + "-e3fx")),
                    StartedMembers.start(Program.ETCD, folder.resolve(name + "-etcd")));
            awaitAll(pair.ours);
            awaitAll(pair.etcd);
            return pair;
        }

        @Override
        public void close() {
            ours.close();
            etcd.close();
        }
    }

    /** The measurements of e3fx and of etcd. Each list has one value per round. */
    private record Both(List<Double> ours, List<Double> etcd) {
        Both() {
            this(new ArrayList<>(), new ArrayList<>());
        }

        List<Double> of(Program program) {
            return program == Program.E3FX ? ours : etcd;
        }

        void write(String row, String format) throws IOException {
            PerformanceTable.write(row, format, median(ours), median(etcd));
        }

        private static double median(List<Double> values) {
            List<Double> sorted = new ArrayList<>(values);
            Collections.sort(sorted);
            return sorted.get(sorted.size() / 2);
        }
    }

    @Test
    void measuresFirstWritesOfNewCluster() throws Exception {
        List<BenchResult> ours = new ArrayList<>();
        List<BenchResult> etcd = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (Program program : Program.values()) {
                try (StartedMembers members =
                        StartedMembers.start(program, folder.resolve(program + "-new-" + round))) {
                    HttpConnection.awaitWrite(members.endpoints().getFirst());
                    awaitAll(members);
                    Endpoint leader = MeasuredCluster.find(ApiVersion.V3, members.endpoints(), ClientOptions.defaults())
                            .leader();
                    try (Generator generator = MeasuredV3.gatewayPuts(leader, 1000)) {
                        (program == Program.E3FX ? ours : etcd).add(generator.sendAll());
                    }
                }
            }
        }

        PerformanceTable.write(
                "new cluster: first 1,000 puts (JSON), 1", BenchResult.median(ours), BenchResult.median(etcd));
    }

    private record Row(String name, Load load, int connections) {}

    @Test
    void measuresV3Workloads() throws Exception {
        measure(
                ApiVersion.V3,
                List.of(
                        new Row("put, 64", Load.PUT, 64),
                        new Row("put, 1", Load.PUT, 1),
                        new Row("txn, 64", Load.TXN, 64),
                        new Row("serializable get, 64", Load.GET, 64),
                        new Row("linearizable get, 64", Load.QUORUM_GET, 64),
                        new Row("events to 1,000 watchers", Load.WATCH, 10),
                        new Row("lease keep-alive, 64", Load.LEASE, 64)));
    }

    private static void measure(ApiVersion api, List<Row> rows) throws Exception {
        try (Pair pair = Pair.start(api.name())) {
            MeasuredCluster ours = MeasuredCluster.find(api, pair.ours.endpoints(), ClientOptions.defaults());
            MeasuredCluster etcd = MeasuredCluster.find(api, pair.etcd.endpoints(), ClientOptions.defaults());
            for (Row row : rows) {
                // Warm up with a separate MeasuredCluster, so that the measured run does not reuse the warm-up's
                // leases.
                MeasuredCluster warming = MeasuredCluster.find(api, pair.ours.endpoints(), ClientOptions.defaults());
                try (Generator load = warming.prepare(row.load, row.connections)) {
                    var _ = load.send(WARM_UP);
                }
                warming.clean();
            }
            for (Row row : rows) {
                List<BenchResult> figures = LOAD.measure(List.of(ours, etcd), row.load, row.connections);
                PerformanceTable.write(row.name, figures.getFirst(), figures.getLast());
            }
        }
    }

    @Test
    void measuresMemoryAndRestartTimeWithManyKeys() throws Exception {
        Both megabytes = new Both();
        Both seconds = new Both();
        try (Pair pair = Pair.start("restart")) {
            for (Program program : Program.values()) {
                StartedMembers members = program == Program.E3FX ? pair.ours : pair.etcd;
                Endpoint member = members.endpoints().getFirst();
                try (Generator generator =
                        MeasuredV3.calls(member, BenchLogin.NONE, MeasuredV3.PUT, 64, MeasuredV3.puts(WRITES))) {
                    var _ = generator.sendAll();
                }
                for (long pid : members.pids()) {
                    megabytes.of(program).add(ProcessFootprint.ofNative(pid).residentBytes() / 1e6);
                }
            }
            for (int round = 0; round < ROUNDS; round++) {
                for (Program program : Program.values()) {
                    StartedMembers members = program == Program.E3FX ? pair.ours : pair.etcd;
                    members.stopAll();
                    long start = System.nanoTime();
                    members.startAll();
                    awaitAll(members);
                    seconds.of(program).add(secondsSince(start));
                }
            }
        }
        megabytes.write("member with 100,000 keys: memory, MB", "%.0f");
        seconds.write("restart with 100,000 keys, s", "%.2f");
    }

    private static void awaitAll(StartedMembers members) throws Exception {
        for (Endpoint member : members.endpoints()) {
            await(member + " serves", TIMEOUT, () -> {
                try (Generator read = MeasuredV3.reads(Load.QUORUM_GET, member, BenchLogin.NONE, 1)) {
                    var _ = read.sendAll();
                    return true;
                } catch (IOException _) {
                    return false;
                }
            });
        }
    }

    @Test
    void measuresCpuAndMemoryOfIdleMembers() throws Exception {
        Both percent = new Both();
        Both megabytes = new Both();
        try (Pair pair = Pair.start("idle")) {
            List<Long> pids = new ArrayList<>(pair.ours.pids());
            pids.addAll(pair.etcd.pids());
            // Skip the first minute, which includes the JIT compilation after startup.
            Thread.sleep(Duration.ofMinutes(1));
            List<Duration> before = pids.stream().map(TableBenchmark::cpuTime).toList();
            Thread.sleep(IDLE);
            for (int i = 0; i < pids.size(); i++) {
                Program program = i < pids.size() / 2 ? Program.E3FX : Program.ETCD;
                Duration used = cpuTime(pids.get(i)).minus(before.get(i));
                percent.of(program).add(100.0 * used.toMillis() / IDLE.toMillis());
                megabytes.of(program).add(ProcessFootprint.ofNative(pids.get(i)).residentBytes() / 1e6);
            }
        }
        percent.write("idle member: % of a CPU", "%.1f");
        megabytes.write("idle member: memory, MB", "%.0f");
    }

    private static Duration cpuTime(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
