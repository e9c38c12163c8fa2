package io.e3fx.launcher.clients;

import static io.e3fx.testkit.ExternalProgram.INITDB;
import static io.e3fx.testkit.ExternalProgram.PATRONI;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.v2.ReadOption;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v2.V2Node;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.testkit.Needs;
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
 * Runs Patroni against three e3fx members. Patroni manages a PostgreSQL primary and a replica, and elects the primary
 * through a key with a TTL. Needs the Debian packages patroni and postgresql.
 */
@Tag("clients")
@Timeout(600)
@Needs({PATRONI, INITDB})
class PatroniIT {
    /**
     * The time allowed for a failover: up to 20 s for Patroni's leader key to expire, plus a margin for a slow machine.
     */
    private static final Duration FAILOVER_DEADLINE = Duration.ofSeconds(60);

    private static final Duration IDLE = Duration.ofSeconds(7);

    private static final int RENEWALS = 3;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private Path temporary;

    private int rows;

    private record Deployment(LocalCluster cluster, V2Client client, PatroniNode one, PatroniNode two) {}

    private interface Scenario {
        void play(Deployment deployment) throws Exception;
    }

    @Test
    void primarySurvivesEtcdElectionAndFailsOverWhenKilled() throws Exception {
        withPair("etcd", deployment -> {
            assertThat(lease(deployment.client()).value())
                    .contains(Bytes.of(deployment.one().name()));
            keepsPrimaryWhenEtcdLeaderIsKilled(deployment);
            failsOverWhenPrimaryIsKilled(deployment);
            assertThat(lease(deployment.client()).value())
                    .contains(Bytes.of(deployment.two().name()));
            oldPrimaryRejoinsAsReplica(deployment);
        });
    }

    /**
     * When the primary's lease expires, the e3fx member must flush the watch event to the replica at once. An idle
     * Patroni causes no further events, so an event left in a buffer would never be sent.
     */
    @Test
    void idlePairFailsOverWithV3Api() throws Exception {
        withPair("etcd3", deployment -> {
            awaitIdle(deployment);
            failsOverWhenPrimaryIsKilled(deployment);
            oldPrimaryRejoinsAsReplica(deployment);
        });
    }

    /**
     * Waits until no value in etcd has changed for several iterations of Patroni's main loop. Revisions cannot be used
     * for this, because the primary rewrites its status in every iteration.
     */
    private void awaitIdle(Deployment deployment) throws Exception {
        Map<List<ByteString>, Long> firstSeenNanos = new HashMap<>();
        ByteString zero = ByteString.copyFrom(new byte[1]);
        RangeRequest all =
                RangeRequest.newBuilder().setKey(zero).setRangeEnd(zero).build();
        try (var v3 = new V3Client(deployment.cluster().endpoints(), ClientOptions.defaults())) {
            awaitTimed("idle", ClusterFixture.TIMEOUT, () -> {
                List<ByteString> values = v3.calls().call(V3Method.RANGE, all).value().getKvsList().stream()
                        .map(KeyValue::getValue)
                        .toList();
                long since = firstSeenNanos.computeIfAbsent(values, _ -> System.nanoTime());
                return System.nanoTime() - since > IDLE.toNanos();
            });
        }
    }

    /** Runs a scenario on a new primary and replica. {@code section} is {@code etcd} for v2 or {@code etcd3} for v3. */
    private void withPair(String section, Scenario scenario) throws Exception {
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
            cluster.awaitReady(ClusterFixture.TIMEOUT);
            Deployment deployment = new Deployment(cluster, client, one, two);
            try {
                bootstraps(deployment);
                scenario.play(deployment);
            } catch (Exception | AssertionError e) {
                throw new AssertionError(e.getMessage() + "\n" + report(deployment), e);
            }
        }
    }

    private void bootstraps(Deployment deployment) throws Exception {
        PatroniNode one = deployment.one();
        one.start();
        awaitTimed("first leader", ClusterFixture.TIMEOUT, () -> leads(one, 1));
        one.sql("create table written (row int primary key)");
        write(one);
        deployment.two().start();
        awaitTimed("replica streams", ClusterFixture.TIMEOUT, () -> streams(one, deployment.two()));
        awaitAllRowsOn(deployment.two());
    }

    /** The primary must keep its role and accept writes throughout the e3fx election and several lease renewals. */
    private void keepsPrimaryWhenEtcdLeaderIsKilled(Deployment deployment) throws Exception {
        String victim = ourLeader(deployment.client()).orElseThrow();
        deployment.cluster().commandReceiver().executeCommand(new ClusterCommand.Kill(victim));
        awaitTimed("our next leader", ClusterFixture.TIMEOUT, () -> {
            write(deployment.one());
            return ourLeader(deployment.client())
                    .filter(name -> !name.equals(victim))
                    .isPresent();
        });
        for (int renewal = 1; renewal <= RENEWALS; renewal++) {
            long before = lease(deployment.client()).modRevision();
            awaitTimed("renewal " + renewal + " of the lease", FAILOVER_DEADLINE, () -> {
                write(deployment.one());
                deployment
                        .one()
                        .status()
                        .ifPresent(status ->
                                assertThat(status.isLeader()).as("pg1 leads").isTrue());
                return lease(deployment.client()).modRevision() > before;
            });
        }
        awaitAllRowsOn(deployment.two());
        assertThat(leads(deployment.one(), 1)).as("pg1 leads in timeline 1").isTrue();
        assertThat(deployment.one().log()).noneMatch(line -> line.contains("demot"));
        assertThat(deployment.one().log()).noneMatch(line -> line.contains("Demot"));
        assertThat(deployment.two().log()).noneMatch(line -> line.contains("promot"));
        deployment.cluster().start(victim);
        deployment.cluster().awaitReady(ClusterFixture.TIMEOUT);
    }

    private void failsOverWhenPrimaryIsKilled(Deployment deployment) throws Exception {
        deployment.one().kill();
        awaitTimed("failover", FAILOVER_DEADLINE, () -> leads(deployment.two(), 2));
        awaitAllRowsOn(deployment.two());
        write(deployment.two());
    }

    private void oldPrimaryRejoinsAsReplica(Deployment deployment) throws Exception {
        deployment.one().start();
        awaitTimed(
                "old leader is a replica",
                ClusterFixture.TIMEOUT,
                () -> deployment
                                .one()
                                .status()
                                .filter(status -> status.isReplica() && status.timeline() == 2)
                                .isPresent()
                        && streams(deployment.two(), deployment.one()));
        write(deployment.two());
        awaitAllRowsOn(deployment.one());
        awaitAllRowsOn(deployment.two());
        assertThat(leads(deployment.two(), 2)).as("pg2 is still the leader").isTrue();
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
    private static V2Node lease(V2Client client) throws EtcdException, InterruptedException {
        return client.get("/service/pair/leader", ReadOption.QUORUM).value();
    }

    private void write(PatroniNode leader) throws IOException, InterruptedException {
        leader.sql("insert into written values (" + (rows + 1) + ")");
        rows++;
    }

    private void awaitAllRowsOn(PatroniNode node) throws Exception {
        ClusterFixture.await(
                node.name() + " has all " + rows + " rows", ClusterFixture.TIMEOUT, () -> hasAllRows(node));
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
    private void awaitTimed(String what, Duration deadline, Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        ClusterFixture.await(what, deadline, condition);
        long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
        System.out.println("PatroniIT: " + what + " after " + millis + " ms");
    }

    private static String report(Deployment deployment) throws IOException {
        StringBuilder report = new StringBuilder();
        for (MemberLayout member : deployment.cluster().layout().members()) {
            List<String> lines = Files.readAllLines(member.logFile());
            report.append("--- ")
                    .append(member.name())
                    .append(": ")
                    .append(deployment.cluster().status(member.name()))
                    .append('\n')
                    .append(String.join("\n", lines.subList(Math.max(0, lines.size() - 10), lines.size())))
                    .append('\n');
        }
        return report + deployment.one().lastLogLines() + deployment.two().lastLogLines();
    }
}
