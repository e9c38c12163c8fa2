package io.e3fx.launcher.clients;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.common.exception.CompactedException;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how each injected client fault appears to jetcd, on a cluster of one member. */
@Timeout(300)
@Tag("extended")
class ClientFaultsIT {
    @TempDir
    private static Path home;

    private static LocalCluster cluster;
    private Client client;

    @BeforeAll
    static void startMember() throws Exception {
        cluster = LocalCluster.open(
                ClusterFixture.prepare(home.resolve("clusters/default"), 1), NodeRuntime.find(), _ -> {});
        cluster.start();
        cluster.awaitReady(TIMEOUT);
    }

    @AfterAll
    static void stopMember() {
        cluster.close();
    }

    @BeforeEach
    void connect() {
        client = Client.builder().endpoints(endpoint()).retryMaxAttempts(0).build();
    }

    @AfterEach
    void recoversAfterHeal() throws Exception {
        try (Client _ = client) {
            run("heal");
            BlockingQueue<Object> events = watch("/recovered");
            done(put("/recovered"));
            assertThat(events.take()).isEqualTo("/recovered");
        }
    }

    @Test
    void writeIsAppliedAlthoughItsResponseIsLost() throws Exception {
        BlockingQueue<Object> events = watch("/lost/k");
        run("fault lose-responses --prefix /lost/ --for 1h");
        CompletableFuture<?> lost = put("/lost/k");
        assertThat(events.take()).isEqualTo("/lost/k");
        done(put("/other"));
        assertThat(exists("/lost/k")).isTrue();
        assertThat(lost).isNotDone();
        run("heal");
        assertThatThrownBy(() -> done(lost)).hasMessageContaining("request timed out");
        done(put("/lost/k"));
    }

    @Test
    void countedFaultsAffectOnlyTheNextRequestAndNoKeepAlive() throws Exception {
        long lease = done(client.getLeaseClient().grant(3600)).getID();
        run("fault lose-responses --count 1 --for 1h");
        run("fault delay --count 1 --by 1ms --for 1h");
        done(client.getLeaseClient().keepAliveOnce(lease));
        assertThat(run("ps"))
                .contains("lose-responses for the cluster's next request within", "1ms for the cluster's next request");

        assertThatThrownBy(() -> done(put("/counted"))).hasMessageContaining("request timed out");

        assertThat(exists("/counted")).isTrue();
        done(client.getLeaseClient().revoke(lease));
        assertThat(run("ps")).doesNotContain("next request");
    }

    @Test
    void delaysClientsButNotMonitoring() throws Exception {
        run("fault delay --by 300ms --for 1h");
        long start = System.nanoTime();
        done(put("/slow"));
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(300));

        run("fault delay etcd1 --by 1m --for 1h");
        CompletableFuture<?> delayed = put("/slow");
        run("du");
        ClusterFixture.await("ps lists the fault", TIMEOUT, () -> run("ps").contains("Up, client delay of 1m for 5"));
        assertThat(delayed).isNotDone();
        run("heal");
        done(delayed);
    }

    @Test
    void disconnectedWatchResumes() throws Exception {
        BlockingQueue<Object> events = watch("/cut");
        run("fault disconnect");
        assertThat(events.take()).isInstanceOf(Throwable.class);
        assertThat(events.take()).isEqualTo("created");
        done(put("/cut"));
        assertThat(events.take()).isEqualTo("/cut");
    }

    @ParameterizedTest
    @ValueSource(strings = {"heal", "fault stall-watches --prefix /stalled --for 1ms"})
    void stalledWatchCatchesUpWhenTheFaultEnds(String end) throws Exception {
        BlockingQueue<Object> stalled = watch("/stalled");
        BlockingQueue<Object> live = watch("/live");
        run("fault stall-watches --prefix /stalled --for 1h");
        done(put("/stalled"));
        done(put("/stalled"));
        done(put("/live"));
        assertThat(live.take()).isEqualTo("/live");
        assertThat(stalled).isEmpty();
        run(end);
        assertThat(List.of(stalled.take(), stalled.take())).containsOnly("/stalled");
    }

    @Test
    void compactFaultCancelsEvenUpToDateWatch() throws Exception {
        BlockingQueue<Object> events = watch("/compacted");
        done(put("/compacted"));
        assertThat(events.take()).isEqualTo("/compacted");
        run("fault compact --yes");
        assertThat(events.take()).asString().contains("watch cut");
        ClusterFixture.await("compacted", TIMEOUT, () -> events.poll() instanceof CompactedException);
    }

    @Test
    void expiresOneSomeOrAllLeases() throws Exception {
        List<String> keys = List.of("/leased/a", "/leased/b", "/leased/c");
        long id = 0;
        for (String key : keys.reversed()) {
            id = done(client.getLeaseClient().grant(3600)).getID();
            done(client.getKVClient()
                    .put(
                            bytes(key),
                            bytes(""),
                            PutOption.builder().withLeaseId(id).build()));
        }
        List<String> limits = List.of(" --lease " + Long.toHexString(id), " --prefix /leased/b", "");
        for (int i = 0; i < keys.size(); i++) {
            assertThat(exists(keys.get(i))).isTrue();
            assertThat(run("fault expire-leases --yes" + limits.get(i))).contains("leases expired: 1");
            assertThat(exists(keys.get(i))).isFalse();
        }
    }

    @Test
    void readsLeaseIdAsWhicheverLeaseExists() throws Exception {
        for (long id : new long[] {0x10, 10, 0x11, 12, -13}) {
            post("/v3/lease/grant", "{\"TTL\":3600,\"ID\":" + id + "}");
        }

        assertThat(CommandRun.of(home, "fault", "expire-leases", "-y", "--lease", "10")
                        .err())
                .contains("write 0x10 if it is hexadecimal, or 0xa if it is decimal");
        for (String id : List.of("0x10", "10", "11", "12", "-13")) {
            assertThat(run("fault expire-leases -y --lease " + id)).contains("leases expired: 1");
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            compact, 1, pass --yes
            expire-leases, 1, pass --yes
            expire-leases -y --lease 7, 1, lease 7 not found
            expire-leases -y --lease=, 2, must not be empty
            expire-leases -y --lease 1.5, 2, hexadecimal or decimal
            expire-leases -y --prefix=, 2, must not be empty
            compact -y --prefix /a, 2, --prefix does not apply to compact
            disconnect --for 1s, 2, --for does not apply to disconnect
            lose-responses --count 0, 2, --count must be between 1 and 1000000
            stall-watches --count 1, 2, --count does not apply to stall-watches
            explode, 2, lose-responses
            """)
    void rejectsUnconfirmedOrInvalidFault(String arguments, int status, String message) {
        CommandRun run = CommandRun.of(home, ("fault " + arguments).split(" "));
        assertThat(run.err()).contains(message);
        assertThat(run.status()).isEqualTo(status);
    }

    /**
     * Runs the example from the docs in a shell. The shell relays each e3fx command to this JVM, because starting a JVM
     * for each would be slow.
     */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
    void documentedExamplePrintsExpectedOutput() throws Exception {
        String example = Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(Files.readString(Path.of("../docs/test-your-program.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
        String relay = """
                exec 3<&0 4>&1 </dev/null >printed 2>&1
                e3fx() { cat >in; echo "$ETCDCTL_API" >api; echo "$*" >&4; read -r status <&3; cat out; return "$status"; }
                """;
        Process shell = new ProcessBuilder("sh", "-c", relay + example)
                .directory(home.toFile())
                .start();
        Map<String, String> environment =
                new HashMap<>(Map.of("E3FX_HOME", home.toString(), "ETCDCTL_ENDPOINTS", endpoint()));
        // Warm up the client, so that class loading does not count against the timeout in the example.
        var _ = CommandRun.of(environment, "etcdctl", "get", "/balance");
        try (var commands = shell.inputReader();
                var statuses = shell.outputWriter()) {
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                environment.put(
                        "ETCDCTL_API", Files.readString(home.resolve("api")).strip());
                CommandRun run =
                        CommandRun.onTerminal(environment, Files.readString(home.resolve("in")), line.split(" "));
                Files.writeString(home.resolve("out"), run.out());
                statuses.append(run.status() + "\n").flush();
            }
        }
        assertThat(example).containsSubsequence("balance # 120", "balance # 110");
        assertThat(Files.readAllLines(home.resolve("printed"))).containsSubsequence("120", "FAILURE", "110");
    }

    /**
     * Watches the key. The returned queue receives each event's key, each error, and "created" whenever the watch
     * resumes.
     */
    private BlockingQueue<Object> watch(String key) throws InterruptedException {
        BlockingQueue<Object> events = new LinkedBlockingQueue<>();
        client.getWatchClient()
                .watch(
                        bytes(key),
                        WatchOption.builder().withCreateNotify(true).build(),
                        response -> {
                            if (response.isCreatedNotify()) {
                                events.add("created");
                            }
                            response.getEvents()
                                    .forEach(event -> events.add(
                                            event.getKeyValue().getKey().toString(UTF_8)));
                        },
                        (Throwable failure) -> events.add(failure));
        assertThat(events.take()).isEqualTo("created");
        return events;
    }

    private static void post(String path, String json) throws Exception {
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(endpoint() + path))
                    .POST(HttpRequest.BodyPublishers.ofString(json))
                    .build();
            assertThat(http.send(request, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    private CompletableFuture<?> put(String key) {
        return client.getKVClient().put(bytes(key), bytes("1"));
    }

    private boolean exists(String key) throws Exception {
        return done(client.getKVClient().get(bytes(key))).getCount() > 0;
    }

    private static String run(String command) {
        CommandRun run = CommandRun.of(home, command.split(" "));
        assertThat(run.status()).as(run.err()).isZero();
        return run.out();
    }

    private static String endpoint() {
        return cluster.layout().endpoints().getFirst().toString();
    }

    private static <T> T done(CompletableFuture<T> future) throws Exception {
        return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }
}
