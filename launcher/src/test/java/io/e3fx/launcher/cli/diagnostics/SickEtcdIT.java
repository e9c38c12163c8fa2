package io.e3fx.launcher.cli.diagnostics;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static io.e3fx.launcher.cluster.files.ClusterFixture.await;
import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cluster.SickEtcd;
import io.e3fx.launcher.cluster.SickEtcd.DiskFault;
import io.e3fx.launcher.etcdctl.Relay;
import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code doctor}, whose verdict the app shares, on real etcd that is sick in various ways. One property holds for
 * all: while {@code etcdctl endpoint health --cluster} or a put keeps failing, the verdict is not healthy.
 */
@Tag("long")
@Timeout(300)
@Needs({ETCD, ETCDCTL})
class SickEtcdIT {

    private final List<SickEtcd> clusters = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stop() throws IOException {
        for (SickEtcd cluster : clusters) {
            cluster.close();
        }
    }

    @Test
    void reportsCorruptAlarmThatEtcdRaisesWithoutMember() throws Exception {
        Path good = snapshotOf("right");
        SickEtcd etcd = cluster(3)
                .restoredFrom(good, good, snapshotOf("wrong"))
                .withFlags("--experimental-corrupt-check-time=3s")
                .start();
        await("etcd raises the alarm", TIMEOUT, () -> etcd.hasAlarm("CORRUPT"));

        assertThat(examineSick(etcd)).anyMatch(row -> row.startsWith("fail") && row.contains("CORRUPT"));
    }

    @Test
    void reportsStalledDisks() throws Exception {
        SickEtcd etcd = proneTo(DiskFault.STALLED_FSYNC);
        for (int i = 0; i < etcd.size(); i++) {
            etcd.inject(DiskFault.STALLED_FSYNC, i);
        }

        assertThat(examineSick(etcd)).anyMatch(row -> row.startsWith("fail check.commits"));
    }

    @Test
    void reportsLeaderWithFullDisk() throws Exception {
        SickEtcd etcd = proneTo(DiskFault.FULL);
        int leader = etcd.leader();
        etcd.inject(DiskFault.FULL, leader);

        assertThat(examineSick(etcd)).anyMatch(row -> isProblemOf(row, leader));
    }

    @Test
    void reportsHungLeader() throws Exception {
        SickEtcd etcd = cluster(3).start();
        int leader = etcd.leader();
        etcd.hang(leader);

        assertThat(examineSick(etcd)).anyMatch(row -> isProblemOf(row, leader));
    }

    @Test
    void reportsLeaderThatSendsButDoesNotReceive() throws Exception {
        SickEtcd etcd = cluster(3).withPeerRelays().start();
        etcd.dropTrafficTo(etcd.leader());

        assertThat(examineSick(etcd)).anyMatch(row -> row.endsWith("Linearizable reads: failed"));
    }

    @Test
    void reportsNoSpaceToUserWhoIsNotRoot() throws Exception {
        SickEtcd etcd = cluster(1).withFlags("--quota-backend-bytes=100000").start();
        etcd.require("user", "add", "root:pw");
        etcd.require("user", "grant-role", "root", "root");
        etcd.require("user", "add", "monitor:pw");
        assertThat(etcd.etcdctl("put", "/big", "x".repeat(100_000)).out()).contains("space exceeded");
        await("etcd raises the alarm", TIMEOUT, () -> etcd.hasAlarm("NOSPACE"));
        etcd.require("auth", "enable");

        assertThat(doctor(etcd.urls(), "5s", "--user=monitor:pw"))
                .anyMatch(row -> row.startsWith("fail") && row.contains("NOSPACE"));
    }

    @Test
    void reportsAndRejectsAddressesOfDifferentClusters() throws Exception {
        SickEtcd empty = cluster(1).start();
        SickEtcd full = cluster(1).start();
        full.require("put", "/shop/1", "v");
        String both = empty.urls() + "," + full.urls();
        Path file = folder.resolve("keys.json");

        CommandRun export = CommandRun.of(folder, "export", file.toString(), "--endpoints", both);

        assertThat(export.status()).isOne();
        assertThat(export.err())
                .contains(
                        empty.endpoints().getFirst().authority(),
                        full.endpoints().getFirst().authority());
        assertThat(file).doesNotExist();
        assertThat(doctor(both, "5s")).anyMatch(row -> row.startsWith("fail check.cluster"));
    }

    @Test
    void reachesEachMemberThroughLoadBalancerAndCallsOnlyTheDeadOneDown() throws Exception {
        SickEtcd etcd = cluster(3);
        try (Relay balancer =
                new Relay(etcd.endpoints().stream().mapToInt(Endpoint::port).toArray())) {
            String url = "http://127.0.0.1:" + balancer.port();
            etcd.withFlags("--advertise-client-urls=" + url).start();
            await(
                    "all members are ready",
                    TIMEOUT,
                    () -> etcd.etcdctl("endpoint", "health").status() == 0);

            CommandRun defrag = CommandRun.of(folder, "etcdctl", "--endpoints=" + url, "defrag", "--cluster");

            assertThat(defrag.status()).as(defrag.err()).isZero();
            for (Endpoint member : etcd.endpoints()) {
                assertThat(requests(member, "Defragment")).isOne();
            }
            assertThat(doctor(url, "5s"))
                    .noneMatch(row -> row.contains("Down"))
                    .anyMatch(row -> row.startsWith("ok check.reads"));

            int follower = (etcd.leader() + 1) % etcd.size();
            etcd.kill(follower);
            balancer.use(IntStream.range(0, etcd.size())
                    .filter(i -> i != follower)
                    .map(i -> etcd.endpoints().get(i).port())
                    .toArray());
            assertThat(doctor(url, "5s"))
                    .filteredOn(row -> row.contains("Down"))
                    .singleElement()
                    .matches(row -> isProblemOf(row, follower) && !row.contains(","));
        }
    }

    @Test
    void commandsDoNotBlameMembersThatAVirtualIpDoesNotSelect() throws Exception {
        SickEtcd etcd = cluster(3);
        try (Relay vip = new Relay(etcd.endpoints().getFirst().port())) {
            String url = "http://127.0.0.1:" + vip.port();
            etcd.withFlags("--advertise-client-urls=" + url).start();
            await(
                    "all members are ready",
                    TIMEOUT,
                    () -> etcd.etcdctl("endpoint", "health").status() == 0);

            CommandRun health =
                    CommandRun.of(folder, "etcdctl", "--endpoints=" + url, "endpoint", "health", "--cluster");
            assertThat(health.status()).as(health.err()).isZero();
            assertThat(health.err().lines().filter(line -> line.contains("is not checked")))
                    .hasSize(2);

            CommandRun defrag =
                    CommandRun.of(folder, "etcdctl", "--endpoints=" + url + "," + etcd.urls(), "defrag", "--cluster");
            assertThat(defrag.status()).as(defrag.err()).isZero();
            for (Endpoint member : etcd.endpoints()) {
                assertThat(requests(member, "Defragment")).isOne();
            }
        }
    }

    @Test
    void reportsDivergedRevisions() throws Exception {
        Path newer = snapshotOf("1", "2", "3");
        SickEtcd etcd = cluster(3).restoredFrom(newer, newer, snapshotOf("1")).start();

        assertThat(doctor(etcd.urls(), "8s")).anyMatch(row -> row.startsWith("fail check.revisions"));
    }

    @Test
    void reportsOutageThatEndedWithinTheWindow() throws Exception {
        SickEtcd etcd = cluster(3).start();
        CompletableFuture<List<String>> report = doctorInBackground(etcd, "30s");
        etcd.kill(1);
        etcd.kill(2);
        assertThat(etcd.acceptsPut()).isFalse();
        // The polls are a second apart, so the outage outlasts an election.
        awaitPolls(etcd, 7, report);
        etcd.restart(1);
        etcd.restart(2);

        assertThat(report.get()).anyMatch(row -> row.startsWith("fail noQuorum"));
    }

    @Test
    void healthyClusterUnderLoadCompactionAndLeaderTransferHasNoCriticalFinding() throws Exception {
        // Without fsync, the speed of the test machine's disk cannot cause a finding.
        SickEtcd etcd = cluster(3).withFlags("--unsafe-no-fsync").start();
        CompletableFuture<List<String>> report = doctorInBackground(etcd, "15s");
        CompletableFuture<Integer> writes =
                CompletableFuture.supplyAsync(() -> writeUntilDone(etcd, report), Thread.ofPlatform()::start);
        await("the load has begun", TIMEOUT, () -> revision(etcd) > 100);
        etcd.require("compact", String.valueOf(revision(etcd)), "--physical");
        int next = (etcd.leader() + 1) % etcd.size();
        etcd.require("move-leader", etcd.memberId(next));

        assertThat(report.get()).noneMatch(row -> row.startsWith("fail"));
        assertThat(writes.get()).isGreaterThan(100);
    }

    @Test
    void idleClusterIsHealthyAndGetsNoKey() throws Exception {
        SickEtcd etcd = cluster(3).withFlags("--unsafe-no-fsync").start();

        await("doctor finds no problem", TIMEOUT, () -> isHealthy(doctor(etcd.urls(), "5s")));

        assertThat(revision(etcd)).isOne();
    }

    /** Checks the property that all sick clusters share, and returns the report. */
    private List<String> examineSick(SickEtcd etcd) throws Exception {
        await("etcdctl fails", TIMEOUT, () -> !etcd.acceptsPut() || !etcd.isHealthy());
        List<String> report = doctor(etcd.urls(), "8s");
        assertThat(etcd.isHealthy() && etcd.acceptsPut())
                .as("etcd has recovered")
                .isFalse();
        assertThat(isHealthy(report)).as("healthy: %s", report).isFalse();
        return report;
    }

    private static boolean isHealthy(List<String> report) {
        return report.getLast().startsWith("ok health");
    }

    private static boolean isProblemOf(String row, int member) {
        return !row.startsWith("ok") && row.contains("etcd" + (member + 1));
    }

    /** Returns the rows of the report as "verdict check: text", and checks that the exit status matches them. */
    private List<String> doctor(String urls, String window, String... options) {
        Stream<String> line = Stream.of("doctor", "--json", "--endpoints=" + urls, "--window=" + window);
        CommandRun run =
                CommandRun.of(folder, Stream.concat(line, Stream.of(options)).toArray(String[]::new));
        List<String> rows;
        try {
            rows = JsonObject.parse("{\"rows\":" + run.out() + "}").objects("rows").stream()
                    .map(row -> row.text("verdict") + " " + row.text("check") + ": " + row.text("what"))
                    .toList();
        } catch (IOException e) {
            throw new AssertionError(run.toString(), e);
        }
        assertThat(run.status()).isEqualTo(rows.stream().anyMatch(row -> row.startsWith("fail")) ? 1 : 0);
        return rows;
    }

    /** Returns once {@code doctor} has begun to poll. */
    private CompletableFuture<List<String>> doctorInBackground(SickEtcd etcd, String window) throws Exception {
        CompletableFuture<List<String>> report =
                CompletableFuture.supplyAsync(() -> doctor(etcd.urls(), window), Thread.ofPlatform()::start);
        awaitPolls(etcd, 3, report);
        return report;
    }

    private static void awaitPolls(SickEtcd etcd, int polls, CompletableFuture<?> report) throws Exception {
        int before = statusRequests(etcd);
        await("doctor polls", TIMEOUT, () -> report.isDone() || statusRequests(etcd) >= before + polls);
    }

    private static int statusRequests(SickEtcd etcd) throws IOException {
        return requests(etcd.endpoints().getFirst(), "Status");
    }

    private static int requests(Endpoint member, String method) throws IOException {
        Pattern served = Pattern.compile("grpc_server_started_total\\{grpc_method=\"" + method + "\".*} (\\d+)");
        try (InputStream metrics = member.uri().resolve("/metrics").toURL().openStream()) {
            Matcher count = served.matcher(new String(metrics.readAllBytes(), StandardCharsets.UTF_8));
            return count.find() ? Integer.parseInt(count.group(1)) : 0;
        }
    }

    private static int writeUntilDone(SickEtcd etcd, CompletableFuture<?> report) {
        int applied = 0;
        try (V3Client client = new V3Client(etcd.endpoints(), ClientOptions.defaults())) {
            for (int i = 0; !report.isDone(); i++) {
                WriteOutcome outcome = client.keys().create(Key.of("/load/" + i), Bytes.of("v"), Ttl.NONE);
                applied += outcome instanceof WriteOutcome.Applied ? 1 : 0;
            }
        }
        return applied;
    }

    private static long revision(SickEtcd etcd) throws Exception {
        return JsonObject.parse(etcd.require("get", "/none", "--write-out=json"))
                .object("header")
                .number("revision");
    }

    private SickEtcd proneTo(DiskFault fault) throws Exception {
        ExternalProgram.STRACE.require();
        return cluster(3).proneTo(fault).start();
    }

    /** Returns the snapshot of a cluster in which one key has had these values. */
    private Path snapshotOf(String... values) throws Exception {
        Path file = folder.resolve(clusters.size() + ".db");
        SickEtcd source = cluster(1).start();
        for (String value : values) {
            source.require("put", "/a", value);
        }
        source.require("snapshot", "save", file.toString());
        source.close();
        return file;
    }

    private SickEtcd cluster(int members) throws IOException {
        clusters.add(new SickEtcd(folder.resolve("cluster" + clusters.size()), members));
        return clusters.getLast();
    }
}
