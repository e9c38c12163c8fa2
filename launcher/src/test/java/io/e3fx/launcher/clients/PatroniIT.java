package io.e3fx.launcher.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.protobuf.ByteString;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Member;
import io.e3fx.launcher.client.v2.ReadOption;
import io.e3fx.launcher.client.v2.V2Client;
import io.e3fx.launcher.client.v3.V3Client;
import io.e3fx.launcher.client.v3.V3Method;
import io.e3fx.launcher.cluster.ClusterFixture;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.MemberLayout;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.Order;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs Patroni (Debian: patroni, postgresql) with a PostgreSQL primary and a replica, which elect their leader through
 * a key with a TTL on three e3fx members.
 */
@Tag("clients")
@Timeout(600)
class PatroniIT {
    /** The leader key expires up to 20 s after its holder dies; the rest allows for a slow machine. */
    private static final Duration FAILOVER_DEADLINE = Duration.ofSeconds(60);

    private static final Duration IDLE = Duration.ofSeconds(7);

    private static final int RENEWALS = 3;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private Path temporary;

    private int rows;

    private record Scene(LocalCluster cluster, V2Client client, PatroniNode one, PatroniNode two) {}

    /** The steps of a test on a running Patroni pair. */
    private interface Scenario {
        void play(Scene scene) throws Exception;
    }

    @Test
    void aPairKeepsItsLeaderWhenOursIsKilledAndFailsOverWhenItsOwnIs() throws Exception {
        withPair("etcd", scene -> {
            assertThat(lease(scene.client()).value())
                    .contains(Bytes.of(scene.one().name()));
            keepsItsLeaderWhileOursIsKilled(scene);
            failsOverWhenItsLeaderIsKilled(scene);
            assertThat(lease(scene.client()).value())
                    .contains(Bytes.of(scene.two().name()));
            takesTheOldLeaderBackAsAReplica(scene);
        });
    }

    /** In an idle pair the expiry of the primary's lease is the last watch event, so the replica must get it at once. */
    @Test
    void anIdlePairFailsOverWithTheV3Api() throws Exception {
        withPair("etcd3", scene -> {
            awaitIdle(scene);
            failsOverWhenItsLeaderIsKilled(scene);
            takesTheOldLeaderBackAsAReplica(scene);
        });
    }

    /** Waits until no value has changed for several of Patroni's loops. The primary rewrites its status in each. */
    private void awaitIdle(Scene scene) throws Exception {
        Map<List<ByteString>, Long> firstSeenNanos = new HashMap<>();
        ByteString zero = ByteString.copyFrom(new byte[1]);
        RangeRequest all =
                RangeRequest.newBuilder().setKey(zero).setRangeEnd(zero).build();
        try (var v3 = new V3Client(scene.cluster().endpoints(), ClientOptions.defaults())) {
            took("idle", ClusterFixture.PATIENCE, () -> {
                List<ByteString> values = v3.calls().ask(V3Method.RANGE, all).value().getKvsList().stream()
                        .map(KeyValue::getValue)
                        .toList();
                long since = firstSeenNanos.computeIfAbsent(values, _ -> System.nanoTime());
                return System.nanoTime() - since > IDLE.toNanos();
            });
        }
    }

    /** {@code section} is Patroni's name for the API in its configuration. */
    private void withPair(String section, Scenario scenario) throws Exception {
        assumeThat(PatroniNode.isInstalled())
                .as("Patroni and PostgreSQL are not installed; Debian has them in patroni, postgresql")
                .isTrue();
        Unprivileged user = Unprivileged.here();
        Path folder = ClusterFixture.prepare(temporary.resolve("members"));
        List<Integer> ports = ClusterFixture.freePorts(4);
        try (LocalCluster cluster = LocalCluster.open(folder, NodeRuntime.find(), event -> {});
                V2Client client = new V2Client(cluster.layout().endpoints());
                PatroniNode one =
                        node("pg1", section, user, cluster, new PatroniNode.Ports(ports.get(0), ports.get(1)));
                PatroniNode two =
                        node("pg2", section, user, cluster, new PatroniNode.Ports(ports.get(2), ports.get(3)))) {
            cluster.start();
            cluster.awaitReady(ClusterFixture.PATIENCE);
            Scene scene = new Scene(cluster, client, one, two);
            try {
                comesUp(scene);
                scenario.play(scene);
            } catch (Exception | AssertionError e) {
                throw new AssertionError(e.getMessage() + "\n" + report(scene), e);
            }
        }
    }

    private void comesUp(Scene scene) throws Exception {
        PatroniNode one = scene.one();
        one.start();
        took("first leader", ClusterFixture.PATIENCE, () -> leads(one, 1));
        one.sql("create table written (row int primary key)");
        write(one);
        scene.two().start();
        took("replica streams", ClusterFixture.PATIENCE, () -> streams(one, scene.two()));
        awaitAllRowsOn(scene.two());
    }

    /** The primary must keep its role and accept writes throughout the e3fx election and several lease renewals. */
    private void keepsItsLeaderWhileOursIsKilled(Scene scene) throws Exception {
        String victim = ourLeader(scene.client()).orElseThrow();
        scene.cluster().orders().carryOut(new Order.Kill(victim));
        took("our next leader", ClusterFixture.PATIENCE, () -> {
            write(scene.one());
            return ourLeader(scene.client())
                    .filter(name -> !name.equals(victim))
                    .isPresent();
        });
        for (int renewal = 1; renewal <= RENEWALS; renewal++) {
            long before = lease(scene.client()).modRevision();
            took("renewal " + renewal + " of the lease", FAILOVER_DEADLINE, () -> {
                write(scene.one());
                scene.one()
                        .status()
                        .ifPresent(status ->
                                assertThat(status.isLeader()).as("pg1 leads").isTrue());
                return lease(scene.client()).modRevision() > before;
            });
        }
        awaitAllRowsOn(scene.two());
        assertThat(leads(scene.one(), 1)).as("pg1 leads in timeline 1").isTrue();
        assertThat(scene.one().log()).noneMatch(line -> line.contains("demot"));
        assertThat(scene.one().log()).noneMatch(line -> line.contains("Demot"));
        assertThat(scene.two().log()).noneMatch(line -> line.contains("promot"));
        scene.cluster().start(victim);
        scene.cluster().awaitReady(ClusterFixture.PATIENCE);
    }

    private void failsOverWhenItsLeaderIsKilled(Scene scene) throws Exception {
        scene.one().kill();
        took("failover", FAILOVER_DEADLINE, () -> leads(scene.two(), 2));
        awaitAllRowsOn(scene.two());
        write(scene.two());
    }

    private void takesTheOldLeaderBackAsAReplica(Scene scene) throws Exception {
        scene.one().start();
        took(
                "old leader is a replica",
                ClusterFixture.PATIENCE,
                () -> scene.one()
                                .status()
                                .filter(status -> status.isReplica() && status.timeline() == 2)
                                .isPresent()
                        && streams(scene.two(), scene.one()));
        write(scene.two());
        awaitAllRowsOn(scene.one());
        awaitAllRowsOn(scene.two());
        assertThat(leads(scene.two(), 2)).as("pg2 leads on").isTrue();
    }

    private PatroniNode node(
            String name, String section, Unprivileged user, LocalCluster cluster, PatroniNode.Ports ports)
            throws IOException {
        Path folder = user.makeFolder(temporary.resolve(name));
        return new PatroniNode(
                name, folder, user, ports, section, cluster.layout().endpoints(), http);
    }

    private static boolean leads(PatroniNode node, int timeline) throws InterruptedException {
        return node.status()
                .filter(status -> status.isLeader() && status.timeline() == timeline)
                .isPresent();
    }

    private static boolean streams(PatroniNode leader, PatroniNode replica) throws InterruptedException {
        return leader.status()
                .filter(status -> status.replicas().contains(replica.name()))
                .isPresent();
    }

    /** Returns the name of the e3fx leader, if there is one. */
    private static Optional<String> ourLeader(V2Client client) throws InterruptedException {
        try {
            return client.leader().value().map(Member::name);
        } catch (EtcdException e) {
            return Optional.empty();
        }
    }

    /** Reads Patroni's leader key. Its value is the primary's name, and its index grows with each renewal. */
    private static KeyNode lease(V2Client client) throws EtcdException, InterruptedException {
        return client.get("/service/pair/leader", ReadOption.QUORUM).value();
    }

    private void write(PatroniNode leader) throws IOException, InterruptedException {
        leader.sql("insert into written values (" + (rows + 1) + ")");
        rows++;
    }

    private void awaitAllRowsOn(PatroniNode node) throws Exception {
        ClusterFixture.await(
                node.name() + " has all " + rows + " rows", ClusterFixture.PATIENCE, () -> hasAllRows(node));
    }

    private boolean hasAllRows(PatroniNode node) throws InterruptedException {
        try {
            return node.sql("select count(*), max(row) from written").equals(rows + "|" + rows);
        } catch (IOException e) {
            // The server is not ready, or has not replicated the table yet.
            return false;
        }
    }

    /** Waits for the condition and prints the elapsed time. */
    private void took(String what, Duration deadline, Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        ClusterFixture.await(what, deadline, condition);
        long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
        System.out.println("PatroniIT: " + what + " after " + millis + " ms");
    }

    private static String report(Scene scene) throws IOException {
        StringBuilder report = new StringBuilder();
        for (MemberLayout member : scene.cluster().layout().members()) {
            List<String> lines = Files.readAllLines(member.logFile());
            report.append("--- ")
                    .append(member.name())
                    .append(": ")
                    .append(scene.cluster().status(member.name()))
                    .append('\n')
                    .append(String.join("\n", lines.subList(Math.max(0, lines.size() - 10), lines.size())))
                    .append('\n');
        }
        return report + scene.one().lastLogLines() + scene.two().lastLogLines();
    }
}
