package io.e3fx.launcher.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.StartedMembers;
import io.e3fx.launcher.cluster.spec.StartedMembers.Program;
import io.e3fx.testkit.ExternalProgram;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Times the commands that a user waits for, and writes the results to docs/performance.md. The property
 * {@code e3fx.command} is the path of a built {@code e3fx} script. The app is timed only if the display meets the requirements of {@link AppScreen}.
 *
 * <p>etcd's start depends on its first election and ranges from 0.2 to 2.2 s, so it is measured more often. Before
 * each reset, a client deletes ten keys of the seed, changes one, and adds ten on a lease.
 */
@EnabledIfSystemProperty(named = "e3fx.command", matches = ".+")
class CommandsBenchmark {

    private static final int ROUNDS = 5;

    /** etcd's first election takes a random time, so the median of only a few starts is not typical. */
    private static final int ETCD_STARTS_PER_ROUND = 7;

    private static final Duration REACTION_TIME = Duration.ofSeconds(1);
    private static final String ETCD = "etcd";
    private static final String UP = "`e3fx up -d`, new cluster";
    private static final String RESET = "reset of `e3fx run` to a seed of 100 keys";
    private static final int RESETS = 9;
    private static final String GET = "`e3fx etcdctl get foo`";

    @TempDir
    private Path folder;

    /** The measured durations in seconds, one per round, keyed by the row of the result table and then by program. */
    private final Map<String, Map<String, List<Double>>> seconds = new LinkedHashMap<>();

    @Test
    void comparesCommandDurationsWithEtcd() throws Exception {
        String ours = System.getProperty("e3fx.command");
        for (int round = 0; round < ROUNDS; round++) {
            timeE3fx(ours);
            timeResets(ours);
            for (int start = 0; start < ETCD_STARTS_PER_ROUND; start++) {
                timeEtcd();
            }
        }
        for (String row : seconds.keySet()) {
            double time = median(row, ours).orElseThrow();
            Optional<Double> etcd = median(row, ETCD);
            PerformanceTable.writeCells(
                    row,
                    Stream.of(Optional.of(time), etcd, etcd.map(theirs -> time / theirs))
                            .map(cell -> cell.map(number -> PerformanceTable.number("%.2f", number))
                                    .orElse(""))
                            .toArray(String[]::new));
        }
    }

    private void timeE3fx(String e3fx) throws Exception {
        Path home = Files.createTempDirectory(folder, "home");
        try {
            add(UP, e3fx, run(home, e3fx, "up", "-d"));
            Endpoint member = new ClusterHome(home)
                    .cluster(ClusterName.DEFAULT)
                    .endpoints()
                    .getFirst();
            add("`e3fx ps`", e3fx, run(home, e3fx, "ps"));
            // Warm up the member with a gRPC request, so that the timed request does not include its class loading.
            run(home, ExternalProgram.ETCDCTL.path(), "--endpoints=" + member, "put", "foo", "bar");
            add(GET, e3fx, run(home, e3fx, "etcdctl", "--endpoints=" + member, "get", "foo"));
            run(home, e3fx, "down");
            add("`e3fx up -d`, restart", e3fx, run(home, e3fx, "up", "-d"));
        } finally {
            run(home, e3fx, "down");
        }
        add("`e3fx run -m 1 -- true`", e3fx, run(home, e3fx, "run", "-m", "1", "--", "true"));
        if (AppScreen.isAvailable()) {
            timeApp(e3fx);
        }
    }

    /** Before each reset, a test deletes ten keys of the seed, changes one and adds ten on a lease. */
    private void timeResets(String e3fx) throws Exception {
        Path home = Files.createTempDirectory(folder, "run");
        Path seed = Files.write(
                home.resolve("seed.properties"),
                IntStream.range(0, 100).mapToObj("k%02d=value"::formatted).toList());
        String script = "echo $ETCDCTL_ENDPOINTS $E3FX_CONTROL_URL $E3FX_CONTROL_TOKEN; cat";
        Process run = builder(home, e3fx, "run", "--seed", seed.toString(), "--", "sh", "-c", script)
                .redirectOutput(ProcessBuilder.Redirect.PIPE)
                .start();
        String[] words = run.inputReader().readLine().split(" ", -1);
        HttpRequest reset = HttpRequest.newBuilder(URI.create(words[1] + "/reset"))
                .header("Authorization", "Bearer " + words[2])
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        List<Double> times = new ArrayList<>();
        try (HttpClient http = HttpClient.newHttpClient();
                V3Client client = new V3Client(
                        Stream.of(words[0].split(",", -1)).map(Endpoint::parse).toList(), ClientOptions.defaults())) {
            while (times.size() < RESETS) {
                Ttl lease = new Ttl.OnLease(client.leases().grant(Duration.ofMinutes(1)));
                List<Write> writes = new ArrayList<>(
                        List.of(new Write.Put(Key.of("k50"), Bytes.of("new"), Ttl.NONE, Guard.PRESENT)));
                for (int i = 0; i < 10; i++) {
                    writes.add(Write.delete(Key.of("k1" + i)));
                    writes.add(Write.create(Key.of("new" + i), Bytes.of("new"), lease));
                }
                assertThat(writes.stream().map(client.keys()::write)).allMatch(WriteOutcome.Applied.class::isInstance);
                long start = System.nanoTime();
                assertThat(http.send(reset, HttpResponse.BodyHandlers.discarding())
                                .statusCode())
                        .isEqualTo(200);
                times.add((System.nanoTime() - start) / 1e9);
            }
        } finally {
            run.getOutputStream().close();
            run.waitFor();
        }
        add(RESET, e3fx, times.stream().sorted().toList().get(RESETS / 2));
        add("the first such reset", e3fx, times.getFirst());
    }

    private void timeApp(String e3fx) throws Exception {
        Path home = Files.createTempDirectory(folder, "app");
        AppScreen screen = new AppScreen();
        long start = System.nanoTime();
        Process app = builder(home, e3fx).start();
        try {
            screen.awaitStartButton();
            add("app, first window", e3fx, (System.nanoTime() - start) / 1e9);
            Thread.sleep(REACTION_TIME);
            long click = System.nanoTime();
            screen.clickStart();
            screen.awaitEditableKeys();
            add("click on Start until keys can be edited", e3fx, (System.nanoTime() - click) / 1e9);
            run(home, e3fx, "down");
        } finally {
            app.destroy();
            app.waitFor();
        }
    }

    private void timeEtcd() throws Exception {
        Path home = Files.createTempDirectory(folder, ETCD);
        long start = System.nanoTime();
        try (StartedMembers members = StartedMembers.start(Program.ETCD, home)) {
            Endpoint member = members.endpoints().getFirst();
            HttpConnection.awaitWrite(member);
            double startSeconds = (System.nanoTime() - start) / 1e9;
            add(UP, ETCD, startSeconds);
            add(RESET, ETCD, startSeconds);
            run(home, ExternalProgram.ETCDCTL.path(), "--endpoints=" + member, "put", "foo", "bar");
            add(GET, ETCD, run(home, ExternalProgram.ETCDCTL.path(), "--endpoints=" + member, "get", "foo"));
        }
    }

    /** Runs a command that must succeed, and returns its duration in seconds. */
    private static double run(Path home, String... command) throws Exception {
        ProcessBuilder builder = builder(home, command);
        long start = System.nanoTime();
        int status = builder.start().waitFor();
        long nanos = System.nanoTime() - start;
        assertThat(status)
                .as("%s: %s", List.of(command), Files.readString(home.resolve("output")))
                .isZero();
        return nanos / 1e9;
    }

    private static ProcessBuilder builder(Path home, String... command) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("output").toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD") || name.startsWith("E3FX"));
        builder.environment().put("E3FX_HOME", home.toString());
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        return builder;
    }

    private void add(String row, String program, double time) {
        seconds.computeIfAbsent(row, _ -> new HashMap<>())
                .computeIfAbsent(program, _ -> new ArrayList<>())
                .add(time);
    }

    private Optional<Double> median(String row, String program) {
        List<Double> times = seconds.get(row).getOrDefault(program, List.of());
        return times.stream().sorted().skip(times.size() / 2).findFirst();
    }
}
