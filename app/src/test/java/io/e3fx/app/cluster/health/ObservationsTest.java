package io.e3fx.app.cluster.health;

import static io.e3fx.client.members.ObservedMember.ObservedState.DOWN;
import static io.e3fx.client.members.ObservedMember.ObservedState.FOLLOWER;
import static io.e3fx.client.members.ObservedMember.ObservedState.LEADER;
import static io.e3fx.client.members.ObservedMember.ObservedState.LEADERLESS;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.maintenance.FakeMaintenance;
import io.e3fx.app.session.members.ObservedMembers;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.members.MemberRoute;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.tls.CertificateChain;
import io.e3fx.client.tls.TlsHandshake;
import io.e3fx.client.tls.Validity;
import io.e3fx.client.transport.CertificateProblem.Role;
import io.e3fx.launcher.health.Evidence;
import io.e3fx.launcher.health.Finding;
import io.e3fx.launcher.health.Finding.Check;
import io.e3fx.launcher.health.Finding.Severity;
import io.e3fx.launcher.health.FindingText;
import io.e3fx.launcher.health.HealthCheck;
import io.e3fx.launcher.health.HealthHistory;
import io.e3fx.launcher.health.KnownCause;
import io.e3fx.launcher.health.MemberCertificates;
import io.e3fx.launcher.health.MemberFacts;
import io.e3fx.launcher.health.MemberQuotas;
import io.e3fx.launcher.health.Observations;
import io.e3fx.launcher.health.ProcessHistory;
import io.e3fx.launcher.health.Scrape;
import io.e3fx.launcher.health.Verdict;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ObservationsTest {

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private String version = "3.5.30";
    private Optional<String> downgrade = Optional.empty();
    private HealthHistory history = HealthHistory.EMPTY;
    private OptionalLong quotaBytes = OptionalLong.of(1000);
    private Optional<Validity> server = Optional.of(validity(365, 300));
    private Optional<Validity> client = Optional.empty();
    private List<Alarm> alarms = List.of();
    private List<String> errors = List.of();
    private long bytes = 799;
    private long bytesInUse = 100;
    private long term = 2;
    private Verdict verdict = new Verdict(List.of(), Set.of());
    private final Map<String, KnownCause> causes = new HashMap<>();
    private final Map<String, String> metrics = new HashMap<>();
    private final Map<String, MemberFacts> facts = new HashMap<>();

    @Test
    void reportsLostQuorumOnlyAfterProlongedElection() {
        assertThat(poll(member("a", LEADERLESS, 9))).containsExactly(new Finding.Unchecked(Check.LEADER, List.of()));
        now = now.plusSeconds(4);

        assertThat(poll(member("a", LEADERLESS, 9), member("b", DOWN, 0)))
                .containsExactly(new Finding.NoQuorum(1, 2), new Finding.Down(List.of("b")));
        assertThat(poll(member("a", LEADER, 9), member("b", FOLLOWER, 9))).isEmpty();
    }

    @Test
    void reportsNoQuorumLossWhileAMemberStillHasALeader() {
        poll(member("a", FOLLOWER, 9), member("b", DOWN, 0), member("c", DOWN, 0));
        now = now.plusSeconds(60);

        assertThat(poll(member("a", FOLLOWER, 9), member("b", DOWN, 0), member("c", DOWN, 0)))
                .containsExactly(new Finding.Down(List.of("b", "c")));
    }

    @Test
    void quotaFindingEscalatesUntilNospaceAlarmReplacesIt() {
        bytes = 800;
        assertThat(poll(member("a", LEADER, 9)))
                .containsExactly(new Finding.NearQuota("a", 800, 100, 1000, Severity.WARNING));
        bytes = 950;
        assertThat(poll(member("a", LEADER, 9))).extracting(Finding::severity).containsExactly(Severity.CRITICAL);
        alarms = List.of(new Alarm("id_b", Alarm.Kind.NOSPACE));

        assertThat(poll(member("a", LEADER, 9), member("b", FOLLOWER, 9)))
                .containsExactly(new Finding.AlarmActive(Alarm.Kind.NOSPACE, List.of("b")));
    }

    @Test
    void ignoresAlarmsOfIsolatedMember() {
        ObservedMember leader = member("a", LEADER, 9);
        alarms = List.of(new Alarm("id_b", Alarm.Kind.CORRUPT));

        assertThat(poll(leader, member("b", LEADERLESS, 9))).containsExactly(new Finding.Isolated(List.of("b")));
        assertThat(poll(member("b", LEADER, 9)))
                .containsExactly(new Finding.AlarmActive(Alarm.Kind.CORRUPT, List.of("b")));
    }

    @Test
    void reportsAlarmWithoutMemberAndErrorsThatItDoesNotKnow() {
        alarms = List.of(new Alarm(Alarm.NO_MEMBER, Alarm.Kind.CORRUPT));
        errors = List.of("etcdserver: something new");

        assertThat(poll(member("a", LEADER, 9), member("b", FOLLOWER, 9)))
                .containsExactly(
                        new Finding.AlarmActive(Alarm.Kind.CORRUPT, List.of()), new Finding.UnknownErrors(errors));
    }

    @Test
    void startingLearnerIsNoWarningButAStoppedOneIs() {
        OptionalLong none = OptionalLong.empty();
        ObservedMember learner = ObservedMembers.of(
                "id_b",
                "b",
                Optional.empty(),
                DOWN,
                none,
                none,
                none,
                Optional.empty(),
                Optional.empty(),
                true,
                Optional.empty());

        causes.put("b", KnownCause.STARTING);
        assertThat(poll(member("a", LEADER, 9), learner)).containsExactly(new Finding.Learners(List.of("b")));
        causes.put("b", KnownCause.STOPPED);
        assertThat(poll(member("a", LEADER, 9), learner))
                .containsExactly(new Finding.Impaired("b", KnownCause.STOPPED));
    }

    @Test
    void unstartedLearnerIsNoWarningButAnUnstartedVoterIs() {
        ObservedMember added = member("b", ObservedState.UNSTARTED, 0);

        assertThat(poll(member("a", LEADER, 9), added.asLearner()))
                .contains(new Finding.Unstarted(List.of("b"), true))
                .allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(verdict.result(HealthCheck.REVISIONS)).isEqualTo(Verdict.Result.PASSED);
        assertThat(poll(member("a", LEADER, 9), added))
                .anyMatch(finding -> finding instanceof Finding.Unstarted && finding.severity() == Severity.WARNING);
    }

    @Test
    void slowLinkToALearnerIsNoWarning() {
        String metric = "etcd_network_peer_round_trip_time_seconds";
        ObservedMember learner = member("b", FOLLOWER, 9).asLearner();
        metrics.put("a", "%1$s_sum{To=\"id_b\"} 0\n%1$s_count{To=\"id_b\"} 0\n".formatted(metric));
        poll(member("a", LEADER, 9), learner);
        now = now.plusSeconds(10);
        metrics.put("a", "%1$s_sum{To=\"id_b\"} 2\n%1$s_count{To=\"id_b\"} 4\n".formatted(metric));

        assertThat(poll(member("a", LEADER, 9), learner))
                .hasAtLeastOneElementOfType(Finding.Slow.class)
                .allMatch(finding -> finding.severity() == Severity.INFO);
    }

    @Test
    void reportsTwoLeadersInOneTerm() {
        assertThat(poll(member("a", LEADER, 9), member("b", LEADER, 9)))
                .containsExactly(new Finding.SeveralLeaders(List.of("a", "b")));
    }

    @Test
    void lagIsMeasuredInTimeNotInEntries() {
        for (long index = 50_000; index <= 500_000; index += 50_000) {
            assertThat(poll(member("a", LEADER, index), member("b", FOLLOWER, index - 20_000)))
                    .isEmpty();
        }
        now = now.plusSeconds(5);

        assertThat(poll(member("a", LEADER, 500_000), member("b", FOLLOWER, 499_997)))
                .containsExactly(new Finding.Lagging("b", 3));
        assertThat(history.progress()).hasSizeLessThan(8);
    }

    @Test
    void warnsOfThreeElectionsInTenMinutes() {
        for (int elections = 0; elections < 3; elections++) {
            assertThat(poll(member("a", LEADER, 9))).isEmpty();
            term += 4;
        }
        assertThat(poll(member("a", LEADER, 9))).containsExactly(new Finding.FrequentElections(3));
        now = now.plus(Duration.ofMinutes(10));

        assertThat(poll(member("a", LEADER, 9))).isEmpty();
    }

    @Test
    void rollingRestartIsNoFindingButASecondRestartIs() {
        List<String> names = List.of("a", "b", "c");
        names.forEach(name -> process(name, now.minus(Duration.ofDays(365)), 9));
        assertThat(pollThree()).isEmpty();
        for (String name : names) {
            term++;
            assertThat(pollThree()).isEmpty();
            process(name, now, 3 - names.indexOf(name));
            assertThat(pollThree()).isEmpty();
        }
        process("a", now, 1);
        assertThat(pollThree()).containsExactly(new Finding.Restarts("a", 2));
        now = now.plus(Duration.ofMinutes(10));
        assertThat(pollThree()).isEmpty();
    }

    @Test
    void reportsPastElectionsUntilTheLeaderHasBeenStable() {
        Instant start = now.minusSeconds(300);
        Stream.of("a", "b", "c").forEach(name -> process(name, start, 3));
        assertThat(pollThree()).isEmpty();
        process("a", start, 4);
        assertThat(pollThree()).containsExactly(new Finding.PastElections("a", 3, start));
        now = now.plus(Duration.ofMinutes(10));
        assertThat(pollThree()).isEmpty();
    }

    @Test
    void pastRestartsExplainPastElections() {
        process("a", now.minusSeconds(300), 5);
        process("b", now.minusSeconds(200), 3);
        process("c", now.minusSeconds(100), 1);
        assertThat(pollThree()).isEmpty();
    }

    @Test
    void reportsDescriptorsNearTheLimit() {
        Map.of("a", 799, "b", 800, "c", 950)
                .forEach((name, open) -> metrics.put(name, "process_max_fds 1000\nprocess_open_fds " + open));
        assertThat(pollThree())
                .containsExactly(
                        new Finding.Descriptors("c", 950, 1000, Severity.CRITICAL),
                        new Finding.Descriptors("b", 800, 1000, Severity.WARNING));
    }

    @Test
    void reportsFragmentationOnlyInALargeDatabase() {
        quotaBytes = OptionalLong.of(1L << 31);
        bytes = 201 << 20;
        bytesInUse = 100 << 20;
        assertThat(poll(member("a", LEADER, 9))).isEmpty();
        bytesInUse++;
        assertThat(poll(member("a", LEADER, 9))).containsExactly(new Finding.Fragmented(List.of("a")));
    }

    @Test
    void scalesExpiryWarningsToCertificateLifetime() {
        server = Optional.of(validity(365, 29));
        client = Optional.of(validity(365, -1));
        assertThat(poll(member("a", LEADER, 9), member("b", FOLLOWER, 9)))
                .containsExactly(
                        new Finding.Certificate(Role.CLIENT, List.of("CN=leaf"), client.get(), Severity.CRITICAL),
                        new Finding.Certificate(Role.SERVER, List.of("a", "b"), server.get(), Severity.WARNING));

        server = Optional.of(validity(2, 1));
        client = Optional.of(validity(365, 31));
        assertThat(poll(member("a", LEADER, 9))).isEmpty();
    }

    @Test
    void reportsSkippedChecks() {
        assertThat(poll()).containsExactly(new Finding.Unchecked(Check.MEMBERS, List.of()));
        assertThat(poll(FakeMaintenance.member(1, LEADER)))
                .containsExactly(new Finding.Unchecked(Check.STATUS, List.of("etcd1")));
        quotaBytes = OptionalLong.empty();
        server = Optional.empty();

        assertThat(poll(member("a", LEADER, 10)))
                .containsExactly(
                        new Finding.Unchecked(Check.QUOTA, List.of("a")),
                        new Finding.Unchecked(Check.CERTIFICATE, List.of("a")));
    }

    @ParameterizedTest
    @EnumSource(MemberRoute.Kind.class)
    void warnsOfUnreachableMemberOnlyOnEvidence(MemberRoute.Kind route) {
        ObservedMember leader = member("a", LEADER, 10);
        List<String> advertised = List.of("http://localhost:2379");

        assertThat(poll(leader, routed(ObservedState.UNREACHABLE, route, MemberRoute.Report.CONNECTED)))
                .containsExactly(new Finding.Unreachable(List.of("b"), route, advertised, true, false))
                .allMatch(finding -> finding.severity() == Finding.Severity.UNCHECKED);
        assertThat(poll(leader, routed(ObservedState.UNREACHABLE, route, MemberRoute.Report.NONE)))
                .extracting(Finding::severity)
                .containsExactly(Finding.Severity.UNCHECKED);
        assertThat(poll(leader, routed(ObservedState.UNREACHABLE, route, MemberRoute.Report.DISCONNECTED)))
                .extracting(Finding::severity)
                .containsExactly(Finding.Severity.WARNING);
    }

    @Test
    void reportsMemberReachableOnlyAtEnteredAddress() {
        assertThat(poll(routed(LEADER, MemberRoute.Kind.ENTERED, MemberRoute.Report.NONE)))
                .containsExactly(new Finding.AdvertisedUrlsUnreachable(
                        List.of("b"), List.of("https://b:2379"), List.of("http://localhost:2379")));
    }

    @Test
    void warnsIfMemberIsUnresponsiveButConnectedToPeers() {
        ObservedMember leader = member("a", LEADER, 10);
        Optional<URI> known = Optional.of(URI.create("http://localhost:2379"));

        assertThat(poll(
                        leader,
                        routed(
                                ObservedState.UNREACHABLE,
                                MemberRoute.Kind.ADVERTISED,
                                MemberRoute.Report.CONNECTED,
                                known)))
                .containsExactly(new Finding.Unresponsive(List.of("b")));
        assertThat(poll(
                        leader,
                        routed(
                                ObservedState.UNREACHABLE,
                                MemberRoute.Kind.ENTERED,
                                MemberRoute.Report.CONNECTED,
                                known)))
                .extracting(Finding::severity)
                .containsExactly(Finding.Severity.WARNING);
    }

    private ObservedMember routed(ObservedState observedState, MemberRoute.Kind route, MemberRoute.Report report) {
        return routed(
                observedState,
                route,
                report,
                member("b", observedState, 10).clientUrl().filter(_ -> observedState.isUp()));
    }

    private ObservedMember routed(
            ObservedState observedState, MemberRoute.Kind route, MemberRoute.Report report, Optional<URI> address) {
        ObservedMember b = member("b", observedState, 10);
        return new ObservedMember(
                b.id(),
                b.name(),
                address,
                observedState,
                b.raftTerm(),
                b.raftIndex(),
                b.etcdIndex(),
                b.latency(),
                b.downSince(),
                false,
                b.status(),
                new MemberRoute(route, List.of(URI.create("http://localhost:2379")), List.of(), report));
    }

    @Test
    void reportsDowngradeAndMixedVersions() {
        ObservedMember downgraded = member("a", FOLLOWER, 10);
        version = "3.6.14";
        downgrade = Optional.of("3.5.0");

        assertThat(poll(downgraded, member("b", LEADER, 10)))
                .containsExactly(
                        new Finding.DowngradeEnabled("3.5.0"),
                        new Finding.MixedVersions(Map.of("3.5.30", List.of("a"), "3.6.14", List.of("b"))));
    }

    @Test
    void reportsLinkOnlyWhileBothEndsKeepMissingEachOther() {
        peers("a", Map.of("b", 1, "c", 1));
        peers("b", Map.of("a", 1, "c", 0));
        peers("c", Map.of("a", 1));
        assertThat(pollThree()).isEmpty();
        now = now.plusSeconds(2);
        assertThat(pollThree()).isEmpty();
        assertThat(pollThree()).containsExactly(new Finding.BrokenLinks(List.of("b \u2194 c")));

        peers("c", Map.of("a", 1, "b", 1));
        assertThat(pollThree()).isEmpty();
    }

    @Test
    void reportsMemberThatItsPeersCannotDial() {
        peers("a", Map.of("b", 1, "c", 0));
        peers("b", Map.of("a", 1, "c", 0));
        peers("c", Map.of("a", 1, "b", 1));
        assertThat(pollThree()).isEmpty();
        now = now.plusSeconds(2);
        assertThat(pollThree()).isEmpty();
        assertThat(pollThree()).containsExactly(new Finding.OneWayLinks("c", List.of("a", "b")));

        peers("a", Map.of("b", 1, "c", 1));
        assertThat(pollThree()).containsExactly(new Finding.OneWayLinks("c", List.of("b")));

        peers("b", Map.of("a", 1, "c", 1));
        assertThat(pollThree()).isEmpty();
    }

    @Test
    void memberThatWasDownHasNoBrokenLink() {
        peers("b", Map.of("a", 1, "c", 0));
        peers("c", Map.of("a", 1));
        poll(member("a", LEADER, 9), member("b", FOLLOWER, 9), member("c", DOWN, 0));
        now = now.plusSeconds(10);

        assertThat(pollThree()).isEmpty();
    }

    @Test
    void comparesOnlyTheQuotasOfEtcdAndGivesANewMemberTheLargest() {
        metrics.put("a", "etcd_server_quota_backend_bytes 8.589934592e+09");
        metrics.put("b", "etcd_server_quota_backend_bytes 2000");
        assertThat(pollThree()).isEmpty();
        assertThat(quotaFlag()).isEmpty();

        metrics.replaceAll((_, text) -> text + "\netcd_debugging_mvcc_compact_revision -1");
        assertThat(pollThree())
                .containsExactly(new Finding.UnequalQuotas(Map.of(8L << 30, List.of("a"), 2000L, List.of("b"))));
        assertThat(quotaFlag()).contains("--quota-backend-bytes=8589934592");

        metrics.replaceAll((_, text) -> text.replace("2000", "-1"));
        assertThat(pollThree()).hasSize(1);
        assertThat(quotaFlag()).contains("--quota-backend-bytes=-1");
    }

    @ParameterizedTest
    @CsvSource({"-1,500,250,1", "-1,501,250,0", "-1,500,249,0", "7,500,250,0"})
    void mentionsOnlyALargeHistoryThatWasNeverCompacted(int compacted, int keys, long inUse, int findings) {
        bytesInUse = inUse;
        metrics.put(
                "a",
                "etcd_debugging_mvcc_current_revision 1000\netcd_debugging_mvcc_compact_revision " + compacted
                        + "\netcd_debugging_mvcc_keys_total " + keys);

        assertThat(pollThree()).hasSize(findings).allMatch(finding -> finding.severity() == Severity.INFO);
    }

    private Optional<String> quotaFlag() {
        return MemberQuotas.flagForNewMember(
                List.of(member("a", LEADER, 9), member("b", FOLLOWER, 9)),
                member -> Optional.of(facts.get(member.id())));
    }

    private void peers(String member, Map<String, Integer> gauges) {
        metrics.remove(member);
        gauges.forEach((peer, value) -> metrics.merge(
                member,
                "etcd_network_active_peers{Local=\"id_" + member + "\",Remote=\"id_" + peer + "\"} " + value + "\n",
                String::concat));
    }

    /** Returns the findings for one poll, and checks that each has a title and a remedy. */
    private List<Finding> poll(ObservedMember... members) {
        now = now.plusSeconds(1);
        ObservedCluster cluster = new ObservedCluster(List.of(members), Optional.empty());
        history = history.withObservation(cluster, now);
        var certificates = new MemberCertificates(
                server.map(leaf -> new TlsHandshake.Presented(chain(leaf), Optional.empty())), Optional.empty(), now);
        for (ObservedMember member : members) {
            Scrape scrape = Scrape.parse(metrics.getOrDefault(member.name(), ""), now);
            ProcessHistory process =
                    facts.getOrDefault(member.id(), MemberFacts.NONE).process();
            facts.put(
                    member.id(),
                    new MemberFacts(
                            quotaBytes,
                            certificates,
                            facts.getOrDefault(member.id(), MemberFacts.NONE)
                                    .metrics()
                                    .with(scrape, Duration.ofMinutes(1)),
                            process.with(scrape),
                            MemberFacts.Presence.RESPONDING));
        }
        verdict = new Observations(
                        cluster, history, facts, Evidence.NONE, causes, client.map(ObservationsTest::chain), false, now)
                .verdict();
        List<Finding> findings = verdict.findings();
        for (Finding finding : findings) {
            FindingText text = FindingText.of(finding, now, Texts.load()::get);
            assertThat(List.of(text.title(), text.remedy())).noneMatch(words -> words.isEmpty() || words.contains("{"));
        }
        // Many cases need only two members. HealthReportTest covers the note about that.
        return findings.stream()
                .filter(finding -> !(finding instanceof Finding.TwoVoters))
                .toList();
    }

    private List<Finding> pollThree() {
        return poll(member("a", LEADER, 9), member("b", FOLLOWER, 9), member("c", FOLLOWER, 9));
    }

    private void process(String member, Instant start, int leaders) {
        metrics.put(
                member,
                "process_start_time_seconds " + start.getEpochSecond() + "\netcd_server_leader_changes_seen_total "
                        + leaders);
    }

    private static CertificateChain chain(Validity leaf) {
        return new CertificateChain(new CertificateChain.Link("CN=leaf", "CN=ca", leaf), List.of());
    }

    private Validity validity(int lifetimeDays, int daysLeft) {
        Instant notAfter = now.plus(Duration.ofDays(daysLeft));
        return new Validity(notAfter.minus(Duration.ofDays(lifetimeDays)), notAfter);
    }

    private ObservedMember member(String name, ObservedState observedState, long raftIndex) {
        return ObservedMembers.of(
                "id_" + name,
                name,
                Optional.of(URI.create("https://" + name + ":2379")),
                observedState,
                OptionalLong.of(term),
                OptionalLong.of(raftIndex),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.of(new Maintenance.Status(
                                version,
                                bytes,
                                bytesInUse,
                                OptionalLong.empty(),
                                false,
                                new Maintenance.Errors(alarms, errors),
                                downgrade))
                        .filter(_ -> observedState.isUp()));
    }
}
