package io.e3fx.launcher.cli.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Routing;
import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cluster.MachineFinding;
import io.e3fx.node.v3.Alarm;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HealthReportTest {

    private static final EtcdctlLines ETCDCTL =
            new EtcdctlLines(Map.of("SHELL", "sh", "ETCDCTL_API", "2"), List.of("--cacert=my ca.pem"));

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster(3);
    private ClientOptions options = kit.options();
    private Optional<Endpoint> metricsUrl = Optional.empty();
    private List<Endpoint> endpoints = cluster.endpoints().subList(0, 1);
    private Duration window = Duration.ofSeconds(6);
    private boolean checksConsistency = true;

    @Test
    void printsNoCommandWithAnOptionThatEtcdctlLacks() {
        EtcdctlLines named = new EtcdctlLines(Map.of(), List.of("--tls-server-name=etcd.prod.svc"));
        assertThat(named.ofOriginal(List.of(), "downgrade", "cancel")).isEmpty();
        assertThat(ETCDCTL.ofOriginal(List.of(), "downgrade", "cancel")).isPresent();
    }

    @Test
    void reportsConsistentWhenCompactedToCurrentRevision() throws Exception {
        cluster.put("/a", "1");
        cluster.compact(cluster.revision());

        assertThat(examine())
                .allMatch(row -> row.startsWith("OK"))
                .contains("OK Consistent at revision 2", "OK No problems found");
    }

    @Test
    void separateMetricsUrlIsUsedOnlyForItsOwnMember() throws Exception {
        metricsUrl = Optional.of(cluster.member("m2").endpoint());
        kit.clock().schedule(Duration.ofSeconds(2), () -> cluster.member("m2").reportFsyncs(5, Duration.ofSeconds(2)));

        assertThat(examine())
                .contains("FAIL Slow disk on m2: WAL fsync p99 is 2,038 ms")
                .anyMatch(row -> row.startsWith("OK m1: "))
                .anyMatch(row -> row.startsWith("FAIL m2: fsync"))
                .doesNotContain("OK No problems found");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void advisesWalDirOnlyIfTheClusterIsNotLocal(boolean isLocal) throws Exception {
        kit.clock().schedule(Duration.ofSeconds(2), () -> cluster.member("m1").reportFsyncs(5, Duration.ofSeconds(2)));
        HealthReport report = new HealthReport(options, metricsUrl, isLocal, ETCDCTL);

        var rows = kit.clock().submit(() -> report.examine(endpoints, window, false));
        kit.clock().advance(Duration.ofMinutes(1));

        assertThat(rows.get())
                .filteredOn(row -> row.check().equals("slow.FSYNC"))
                .singleElement()
                .satisfies(row -> assertThat(row.remedy().orElseThrow()).contains(isLocal ? "E3FX_HOME" : "--wal-dir"));
    }

    @Test
    void reportsConsistentEvenIfCompactedDuringCheck() throws Exception {
        cluster.put("/a", "1");
        cluster.put("/a", "2");
        cluster.traffic().beforeNext(request -> request.target().endsWith("HashKV"), () -> {
            cluster.put("/a", "3");
            cluster.compact(cluster.revision());
        });

        assertThat(examine()).contains("OK Consistent at revision 4");
    }

    @Test
    void namesTheMemberWhoseDataDiffers() throws Exception {
        TestCluster twin = cluster.twin();
        cluster.put("/a", "1");
        twin.put("/a", "2");
        twin.member("m3").listenAt(cluster.member("m3").endpoint());
        cluster.member("m3").listenAt(kit.freeEndpoint());

        assertThat(examine()).contains("FAIL Members differ at revision 2: m1, m2 \u2260 m3");
    }

    @Test
    void failsWithoutQuorumOrConnection() throws Exception {
        cluster.member("m2").kill();
        cluster.member("m3").kill();
        assertThat(examine())
                .contains("FAIL No quorum among the members that respond", "WARN Not checked: consistency");

        cluster.member("m1").kill();
        assertThat(examine()).singleElement().asString().startsWith("FAIL");
    }

    @Test
    void reportsNoQuorumIfLoginFailsForLackOfQuorum() throws Exception {
        options = options.withCredentials(cluster.addUser("alice", "/"));
        cluster.enableAuth();
        cluster.member("m2").kill();
        cluster.member("m3").kill();

        assertThat(examine()).containsExactly("FAIL No quorum among the members that respond");
    }

    @Test
    void silentMemberWaitsForQuorumOnlyIfTheMetricsShowNoLeader() throws Exception {
        cluster.member("m1").freeze();
        String silent = "FAIL " + endpoints.getFirst().authority() + " accepts connections but does not respond.";
        assertThat(examine()).endsWith(silent);
        metricsUrl = Optional.of(cluster.member("m2").endpoint());
        assertThat(examine()).endsWith(silent);
        cluster.member("m3").kill();
        assertThat(examine()).endsWith("FAIL A member is running and waits for a quorum.");
    }

    @Test
    void clusterWithAuthAndALearnerIsHealthy() throws Exception {
        endpoints = List.of(cluster.addLearner().endpoint(), endpoints.getFirst());
        cluster.enableAuth();
        options = options.withCredentials(TestCluster.ROOT);

        assertThat(examine()).endsWith("OK No problems found");
    }

    @Test
    void mentionsTwoVotersAndStaysHealthy() throws Exception {
        endpoints = kit.cluster(2).endpoints();

        assertThat(examine())
                .contains("OK Two voting members tolerate no failure")
                .endsWith("OK No problems found");
    }

    @Test
    void printsCommandsForNoSpaceOnlyIfTheyReachEveryVoter() throws Exception {
        cluster.put("/a", "1");
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.NOSPACE);
        assertThat(firstRow().commands())
                .allMatch(line ->
                        line.startsWith("ETCDCTL_API=3 e3fx etcdctl ") && line.endsWith(" '--cacert=my ca.pem'"))
                .satisfiesExactly(
                        line -> assertThat(line).contains("compaction 2 --physical"),
                        line -> assertThat(line)
                                .contains("defrag")
                                .contains(cluster.endpoints().stream()
                                        .map(Endpoint::authority)
                                        .toList()),
                        line -> assertThat(line).contains("alarm disarm"));

        cluster.member("m3").kill();
        MachineFinding row = firstRow();
        assertThat(row.commands()).isEmpty();
        assertThat(row.remedy().orElseThrow()).contains("missing: m3");
    }

    @ParameterizedTest
    @CsvSource({"PER_CONNECTION,3", "PER_REQUEST,0"})
    void neverAdvisesToDefragmentWhicheverMemberALoadBalancerSelects(Routing routing, int commands) throws Exception {
        endpoints = List.of(kit.balance(cluster, routing).endpoint());
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.NOSPACE);

        assertThat(firstRow().commands())
                .hasSize(commands)
                .allMatch(line -> line.contains("defrag") == line.contains("--cluster"));
    }

    @Test
    void listsEveryCheckThatProvesHealth() throws Exception {
        assertThat(examine())
                .containsSubsequence(
                        "OK One cluster: passed",
                        "OK One leader: passed",
                        "OK Linearizable reads: passed",
                        "OK Proposals commit: passed",
                        "OK No alarms: passed",
                        "OK Equal revisions: passed",
                        "OK No problems found");
        assertThat(cluster.revision()).isEqualTo(1);
    }

    @Test
    void failsIfMembersReportALeaderButNothingCommits() throws Exception {
        cluster.members().forEach(TestMember::lag);

        assertThat(examine())
                .contains(
                        "FAIL Proposals do not commit: writes fail",
                        "FAIL Linearizable reads fail on m1, m2, m3",
                        "FAIL Unhealthy");
    }

    @Test
    void warnsIfReadsFailOnOneMember() throws Exception {
        checksConsistency = false;
        cluster.member("m3").lag();

        assertThat(examine())
                .contains("WARN Linearizable reads fail on m3", "OK Proposals commit: passed", "WARN Degraded");
    }

    @Test
    void oneLostProposalIsNoFinding() throws Exception {
        var _ = cluster.traffic().holdNextRequest(SentRequest.named("Alarm"));

        assertThat(examine()).allMatch(row -> row.startsWith("OK"));
    }

    @Test
    void oneStalledFsyncIsCritical() throws Exception {
        kit.clock().schedule(Duration.ofSeconds(2), () -> cluster.member("m2").reportFsyncs(1, Duration.ofSeconds(20)));

        assertThat(examine()).anyMatch(row -> row.startsWith("FAIL Slow disk on m2"));
    }

    @Test
    void remembersALossOfQuorumThatEndedWithinTheWindow() throws Exception {
        window = Duration.ofSeconds(30);
        List<TestMember> majority = cluster.members().subList(1, 3);
        kit.clock().schedule(Duration.ofSeconds(3), () -> majority.forEach(TestMember::kill));
        kit.clock().schedule(Duration.ofSeconds(15), () -> majority.forEach(TestMember::start));

        assertThat(examine())
                .contains(
                        "FAIL No quorum among the members that respond (earlier in the window)",
                        "WARN Down: m2, m3 (earlier in the window)",
                        "FAIL One leader: failed")
                .doesNotContain("OK No problems found");
    }

    @Test
    void namesTheClustersThatTheEndpointsLeadTo() throws Exception {
        Endpoint other = kit.cluster().endpoints().getFirst();
        endpoints = List.of(endpoints.getFirst(), other);

        assertThat(examine())
                .contains("FAIL One cluster: failed", "WARN No alarms: not checked")
                .first()
                .asString()
                .startsWith("FAIL The addresses lead to different clusters")
                .contains(endpoints.getFirst().authority(), other.authority());
    }

    @Test
    void isNotHealthyWhileAnEnteredAddressIsSilent() throws Exception {
        Endpoint silent = kit.freeEndpoint();
        endpoints = List.of(endpoints.getFirst(), silent);

        assertThat(examine())
                .contains(
                        "WARN Not checked: " + silent.authority(),
                        "WARN One cluster: not checked",
                        "WARN Not fully checked");
    }

    @Test
    void checksEveryMemberThroughLoadBalancer() throws Exception {
        endpoints = List.of(kit.balance(cluster, Routing.PER_CONNECTION).endpoint());
        kit.clock().schedule(Duration.ofSeconds(2), () -> cluster.member("m2").reportFsyncs(5, Duration.ofSeconds(2)));

        assertThat(examine())
                .contains("OK Linearizable reads: passed", "OK Consistent at revision 1")
                .anyMatch(row -> row.startsWith("OK m1: "))
                .anyMatch(row -> row.startsWith("FAIL m2: fsync"))
                .anyMatch(row -> row.startsWith("OK m3: "));
        assertThat(cluster.traffic().takeRequests())
                .filteredOn(SentRequest.named("HashKV"))
                .extracting(SentRequest::member)
                .containsExactlyInAnyOrderElementsOf(cluster.members());
    }

    @ParameterizedTest
    @ValueSource(strings = {"m1", "m2", "m3"})
    void checksTheOthersWhileOneMemberBehindLoadBalancerHangs(String name) throws Exception {
        endpoints = List.of(kit.balance(cluster, Routing.PER_CONNECTION).endpoint());
        checksConsistency = false;
        cluster.member(name).freeze();

        assertThat(examine())
                .contains("OK Proposals commit: passed")
                .containsAnyOf("WARN Down: " + name, "WARN Not checked: " + name);
    }

    @Test
    void saysThatProxyPreventsChecksOfSingleMembers() throws Exception {
        endpoints = List.of(kit.balance(cluster, Routing.PER_REQUEST).endpoint());

        assertThat(examine())
                .contains("WARN A proxy selects a member for each request", "WARN Not fully checked")
                .noneMatch(row -> row.contains("Down") || row.contains("Consistent") || row.startsWith("FAIL"));
    }

    @Test
    void namesMemberThatHasStartedItsOwnCluster() throws Exception {
        cluster.member("m3").kill();
        kit.cluster().member("m1").listenAt(cluster.member("m3").endpoint());

        assertThat(examine())
                .contains("FAIL Another cluster responds at the address of m3", "FAIL One cluster: failed")
                .noneMatch(row -> row.contains("Down"));
    }

    @Test
    void failsIfMembersAreAtDifferentRevisions() throws Exception {
        checksConsistency = false;
        TestCluster twin = cluster.twin();
        cluster.put("/a", "1");
        twin.member("m3").listenAt(cluster.member("m3").endpoint());
        cluster.member("m3").listenAt(kit.freeEndpoint());

        assertThat(examine()).contains("FAIL Members have diverged: revisions 2 (m1), 2 (m2), 1 (m3)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--consistency",
                "--endpoints ftp://a",
                "demo --endpoints a.invalid:1",
                "--endpoints a.invalid:1 --window 1s"
            })
    void rejectsInvalidArguments(String arguments, @TempDir Path home) {
        CommandRun.of(home, ("doctor " + arguments).split(" ", -1)).assertStatus(2);
    }

    private MachineFinding firstRow() throws Exception {
        HealthReport report = new HealthReport(options, metricsUrl, false, ETCDCTL);
        return kit.clock().call(() -> report.examine(endpoints, window, false)).getFirst();
    }

    private List<String> examine() throws Exception {
        HealthReport report = new HealthReport(options, metricsUrl, false, ETCDCTL);
        return kit.clock().call(() -> report.examine(endpoints, window, checksConsistency)).stream()
                .map(row -> row.verdict() + " " + row.message())
                .toList();
    }
}
