package io.e3fx.launcher.bench;

import static io.e3fx.launcher.cluster.ClusterFixture.PATIENCE;
import static io.e3fx.launcher.cluster.ClusterFixture.await;

import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.launcher.cluster.StartedMembers;
import io.e3fx.launcher.cluster.StartedMembers.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three members of ours and three of the real etcd, with the settings of {@code e3fx up}, in turn on this machine. Each test
 * writes its rows of the table in docs/performance.md.
 */
class TableBenchmark {
    private static final int ROUNDS = 5;
    private static final Rounds LOAD = new Rounds(ROUNDS, Duration.ofMillis(1200));
    private static final Duration WARM_UP = Duration.ofSeconds(10);
    private static final Duration IDLE = Duration.ofMinutes(5);
    private static final int FAULTS_ROUNDS = 3;
    private static final int FAULTS_CLIENTS = 6;
    private static final int WRITES = 100_000;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void prepare() throws Exception {
        Assumptions.assumeTrue(RealEtcdCluster.isInstalled(), "there is an etcd to compare with");
    }

    /** Both programs at the same time, each in a folder of its own. */
    private record Pair(StartedMembers ours, StartedMembers etcd) implements AutoCloseable {

        static Pair start(String name) throws Exception {
            Pair pair = new Pair(
                    StartedMembers.start(Program.E3FX, folder.resolve(name + "-e3fx")),
                    StartedMembers.start(Program.ETCD, folder.resolve(name + "-etcd")));
            HttpConnection.awaitWrite(pair.ours.endpoints().getFirst());
            HttpConnection.awaitWrite(pair.etcd.endpoints().getFirst());
            return pair;
        }

        @Override
        public void close() {
            ours.close();
            etcd.close();
        }
    }

    /** A figure of each program for each round. */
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
    void newMembers() throws Exception {
        Both seconds = new Both();
        List<BenchResult> ours = new ArrayList<>();
        List<BenchResult> etcd = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (Program program : Program.values()) {
                long start = System.nanoTime();
                try (StartedMembers members =
                        StartedMembers.start(program, folder.resolve(program + "-new-" + round))) {
                    HttpConnection.awaitWrite(members.endpoints().getFirst());
                    seconds.of(program).add(secondsSince(start));
                    Endpoint member = members.endpoints().getFirst();
                    List<byte[]> first = MeasuredV2.puts(member).subList(0, 1000);
                    try (Generator generator = new Generator(first, 1, () -> new V2Connection(member))) {
                        (program == Program.E3FX ? ours : etcd).add(generator.askAll());
                    }
                }
            }
        }
        seconds.write("three new members to the first write, s", "%.2f");
        PerformanceTable.write("… the first 1,000 after a start", BenchResult.median(ours), BenchResult.median(etcd));
    }

    @Test
    void loadsOfV2() throws Exception {
        try (Pair pair = Pair.start("v2")) {
            List<MeasuredCluster> clusters = warm(pair, ApiVersion.V2);
            measure(clusters, "v2: PUTs one after the other", Load.PUT, 1);
            measure(clusters, "v2: PUT, 16 connections", Load.PUT, 16);
            measure(clusters, "v2: PUT, 64", Load.PUT, 64);
            measure(clusters, "v2: PUT, 256", Load.PUT, 256);
            measure(clusters, "v2: PUT through a follower, 64", Load.PUT_FOLLOWER, 64);
            measure(clusters, "v2: GET, 64", Load.GET, 64);
            measure(clusters, "v2: quorum GET, 64", Load.QUORUM_GET, 64);
            measure(clusters, "v2: quorum GET at a follower, 64", Load.QUORUM_GET_FOLLOWER, 64);
        }
    }

    @Test
    void loadsOfV3() throws Exception {
        try (Pair pair = Pair.start("v3")) {
            List<MeasuredCluster> clusters = warm(pair, ApiVersion.V3);
            measure(clusters, "v3: linearizable range, 64", Load.QUORUM_GET, 64);
            measure(clusters, "v3: put, 64", Load.PUT, 64);
            measure(clusters, "v3: transaction, 64", Load.TXN, 64);
            measure(clusters, "v3: events told to 1,000 watchers", Load.WATCH, 10);
            measure(clusters, "v3: 10,000 leases kept alive", Load.LEASE, 64);
            measure(clusters, "v3: a range of 100,000 keys", Load.RANGE, 1);
        }
    }

    /** Compiled code is what a cluster has most of its life. */
    private static List<MeasuredCluster> warm(Pair pair, ApiVersion api) throws Exception {
        List<MeasuredCluster> clusters = List.of(
                MeasuredCluster.find(api, pair.ours.endpoints()), MeasuredCluster.find(api, pair.etcd.endpoints()));
        Rounds rounds = new Rounds(1, WARM_UP);
        var _ = rounds.measure(clusters, Load.PUT, 64);
        var _ = rounds.measure(clusters, Load.QUORUM_GET, 64);
        var _ = rounds.measure(clusters, Load.PUT, 1);
        return clusters;
    }

    private static void measure(List<MeasuredCluster> clusters, String row, Load load, int connections)
            throws Exception {
        List<BenchResult> figures = LOAD.measure(clusters, load, connections);
        PerformanceTable.write(row, figures.getFirst(), figures.getLast());
    }

    @Test
    void manyKeysAndRestarts() throws Exception {
        Both megabytes = new Both();
        Both seconds = new Both();
        try (Pair pair = Pair.start("restart")) {
            for (Program program : Program.values()) {
                StartedMembers members = program == Program.E3FX ? pair.ours : pair.etcd;
                Endpoint member = members.endpoints().getFirst();
                try (Generator generator = MeasuredV3.calls(member, MeasuredV3.PUT, 64, MeasuredV3.puts(WRITES))) {
                    var _ = generator.askAll();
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
        megabytes.write("memory of a member with 100,000 keys, MB", "%.0f");
        seconds.write("restart with 100,000 writes in the log until all members serve, s", "%.2f");
    }

    private static void awaitAll(StartedMembers members) throws Exception {
        for (Endpoint member : members.endpoints()) {
            await(member + " serves", PATIENCE, () -> {
                try (Generator read = MeasuredV3.reads(Load.QUORUM_GET, member, 1)) {
                    var _ = read.askAll();
                    return true;
                } catch (IOException _) {
                    return false;
                }
            });
        }
    }

    @Test
    void idleMembers() throws Exception {
        Both percent = new Both();
        Both megabytes = new Both();
        try (Pair pair = Pair.start("idle")) {
            List<Long> pids = new ArrayList<>(pair.ours.pids());
            pids.addAll(pair.etcd.pids());
            List<Duration> before =
                    pids.stream().map(TableBenchmark::processorTime).toList();
            Thread.sleep(IDLE);
            for (int i = 0; i < pids.size(); i++) {
                Program program = i < pids.size() / 2 ? Program.E3FX : Program.ETCD;
                Duration used = processorTime(pids.get(i)).minus(before.get(i));
                percent.of(program).add(100.0 * used.toMillis() / IDLE.toMillis());
                megabytes.of(program).add(ProcessFootprint.ofNative(pids.get(i)).residentBytes() / 1e6);
            }
        }
        percent.write("a member idle for 5 minutes: % of a processor", "%.1f");
        megabytes.write("… its memory, MB", "%.0f");
    }

    private static Duration processorTime(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
    }

    /** For 40 s: the leader is killed, frozen for a while, then all are killed; twice. Six clients write all the time. */
    @Test
    void faults() throws Exception {
        Both answers = new Both();
        for (int round = 0; round < FAULTS_ROUNDS; round++) {
            for (Program program : Program.values()) {
                try (StartedMembers members =
                        StartedMembers.start(program, folder.resolve(program + "-faults-" + round))) {
                    HttpConnection.awaitWrite(members.endpoints().getFirst());
                    answers.of(program).add((double) answersUnderFaults(members));
                }
            }
        }
        answers.write("writes answered in 40 s of faults", "%,.0f");
    }

    private static long answersUnderFaults(StartedMembers members) throws Exception {
        AtomicLong answers = new AtomicLong();
        List<Thread> clients = new ArrayList<>();
        long start = System.nanoTime();
        for (int i = 0; i < FAULTS_CLIENTS; i++) {
            int first = i;
            clients.add(Thread.ofPlatform().start(() -> {
                for (int turn = first; secondsSince(start) < 40; turn++) {
                    write(members.endpoints().get(turn % 3), start, answers);
                }
            }));
        }
        for (int second = 0; second < 40; second += 20) {
            until(start, second + 2);
            int killed = leader(members);
            members.kill(killed);
            until(start, second + 4);
            members.startAll();
            until(start, second + 8);
            int frozen = leader(members);
            members.pause(frozen);
            until(start, second + 12);
            members.resume(frozen);
            until(start, second + 15);
            for (int i = 0; i < 3; i++) {
                members.kill(i);
            }
            members.startAll();
        }
        for (Thread client : clients) {
            client.join();
        }
        return answers.get();
    }

    /** Through one member, until it fails or all is over. */
    private static void write(Endpoint member, long start, AtomicLong answers) {
        try (HttpConnection connection = new HttpConnection(member)) {
            while (secondsSince(start) < 40 && connection.exchange("PUT", "/v2/keys/faults", "value=1") / 100 == 2) {
                answers.incrementAndGet();
            }
        } catch (IOException _) {
            // The next one is asked.
        }
        LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }

    private static int leader(StartedMembers members) throws Exception {
        await("there is a leader", PATIENCE, () -> members.leader().isPresent());
        return members.leader().orElse(0);
    }

    private static void until(long start, int second) throws InterruptedException {
        Thread.sleep(Math.max(0, Math.round(1000 * (second - secondsSince(start)))));
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
