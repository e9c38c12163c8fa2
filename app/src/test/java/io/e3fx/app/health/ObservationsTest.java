package io.e3fx.app.health;

import static io.e3fx.app.session.MemberView.Standing.DOWN;
import static io.e3fx.app.session.MemberView.Standing.FOLLOWER;
import static io.e3fx.app.session.MemberView.Standing.LEADER;
import static io.e3fx.app.session.MemberView.Standing.LEADERLESS;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.fx.Texts;
import io.e3fx.app.health.Finding.Check;
import io.e3fx.app.health.Finding.Severity;
import io.e3fx.app.session.ClusterView;
import io.e3fx.app.session.FakeMaintenance;
import io.e3fx.app.session.MemberFacts;
import io.e3fx.app.session.MemberRoute;
import io.e3fx.app.session.MemberView;
import io.e3fx.app.session.MemberView.Standing;
import io.e3fx.app.session.Validity;
import io.e3fx.launcher.client.Maintenance;
import io.e3fx.launcher.client.Maintenance.Alarm;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ObservationsTest {

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private HealthHistory history = HealthHistory.EMPTY;
    private OptionalLong quotaBytes = OptionalLong.of(1000);
    private Optional<Validity> server = Optional.of(validity(365, 300));
    private Optional<Validity> client = Optional.empty();
    private List<Alarm> alarms = List.of();
    private long bytes = 799;
    private long term = 2;

    @Test
    void anElectionIsNotALostQuorumUntilItLasts() {
        assertThat(poll(member("a", LEADERLESS, 9))).containsExactly(new Finding.Unchecked(Check.LEADER, List.of()));
        now = now.plusSeconds(4);

        assertThat(poll(member("a", LEADERLESS, 9), member("b", DOWN, 0)))
                .containsExactly(new Finding.NoQuorum(1, 2), new Finding.Down(List.of("b")));
        assertThat(poll(member("a", LEADER, 9), member("b", FOLLOWER, 9))).isEmpty();
    }

    @Test
    void membersThatOnlyThisComputerCannotReachAreNotALostQuorum() {
        poll(member("a", FOLLOWER, 9), member("b", DOWN, 0), member("c", DOWN, 0));
        now = now.plusSeconds(60);

        assertThat(poll(member("a", FOLLOWER, 9), member("b", DOWN, 0), member("c", DOWN, 0)))
                .containsExactly(new Finding.Down(List.of("b", "c")));
    }

    @Test
    void aFillingDatabaseIsOneFindingAtATime() {
        bytes = 800;
        assertThat(poll(member("a", LEADER, 9)))
                .containsExactly(new Finding.NearQuota("a", 800, 100, 1000, Severity.WARNING));
        bytes = 950;
        assertThat(poll(member("a", LEADER, 9))).extracting(Finding::severity).containsExactly(Severity.CRITICAL);
        alarms = List.of(new Alarm("id-b", Alarm.Kind.NOSPACE));

        assertThat(poll(member("a", LEADER, 9), member("b", FOLLOWER, 9)))
                .containsExactly(new Finding.Alarmed(Alarm.Kind.NOSPACE, List.of("b")));
    }

    @Test
    void theAlarmsOfAnIsolatedMemberAreOutOfDate() {
        MemberView leader = member("a", LEADER, 9);
        alarms = List.of(new Alarm("id-b", Alarm.Kind.CORRUPT));

        assertThat(poll(leader, member("b", LEADERLESS, 9))).containsExactly(new Finding.Isolated(List.of("b")));
        assertThat(poll(member("b", LEADER, 9))).containsExactly(new Finding.Alarmed(Alarm.Kind.CORRUPT, List.of("b")));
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
    void threeElectionsInTenMinutesAreFrequent() {
        for (int elections = 0; elections < 3; elections++) {
            assertThat(poll(member("a", LEADER, 9))).isEmpty();
            term += 4;
        }
        assertThat(poll(member("a", LEADER, 9))).containsExactly(new Finding.FrequentElections(3));
        now = now.plus(Duration.ofMinutes(10));

        assertThat(poll(member("a", LEADER, 9))).isEmpty();
    }

    @Test
    void certificatesAreJudgedByTheirLifetime() {
        server = Optional.of(validity(365, 29));
        client = Optional.of(validity(365, -1));
        assertThat(poll(member("a", LEADER, 9), member("b", FOLLOWER, 9)))
                .containsExactly(
                        new Finding.ClientCertificate(client.get().notAfter(), Severity.CRITICAL),
                        new Finding.ServerCertificate(
                                List.of("a", "b"), server.get().notAfter(), Severity.WARNING));

        server = Optional.of(validity(2, 1));
        client = Optional.of(validity(365, 31));
        assertThat(poll(member("a", LEADER, 9))).isEmpty();
    }

    @Test
    void whatCouldNotBeCheckedIsReported() {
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
    void anUnreachableMemberIsAWarningOnlyIfItMayBeDown(MemberRoute.Kind route) {
        MemberView leader = member("a", LEADER, 10);
        List<String> advertised = List.of("http://localhost:2379");

        assertThat(poll(leader, routed(Standing.UNREACHABLE, route, MemberRoute.Report.CONNECTED)))
                .containsExactly(new Finding.Unreachable(List.of("b"), route, advertised, true))
                .allMatch(finding -> finding.severity() == Finding.Severity.UNCHECKED);
        assertThat(poll(leader, routed(Standing.UNREACHABLE, route, MemberRoute.Report.NONE)))
                .extracting(Finding::severity)
                .containsExactly(Finding.Severity.WARNING);
    }

    @Test
    void reportsAnAdvertisedUrlThatIsNotUsed() {
        assertThat(poll(routed(LEADER, MemberRoute.Kind.ENTERED, MemberRoute.Report.NONE)))
                .containsExactly(new Finding.EnteredOnly(
                        List.of("b"), List.of("https://b:2379"), List.of("http://localhost:2379")));
    }

    @Test
    void warnsOfAMemberThatStopsRespondingWhileItsPeersStayConnected() {
        MemberView leader = member("a", LEADER, 10);
        Optional<URI> known = Optional.of(URI.create("http://localhost:2379"));

        assertThat(poll(
                        leader,
                        routed(Standing.UNREACHABLE, MemberRoute.Kind.ADVERTISED, MemberRoute.Report.CONNECTED, known)))
                .containsExactly(new Finding.Unresponsive(List.of("b")));
        assertThat(poll(
                        leader,
                        routed(Standing.UNREACHABLE, MemberRoute.Kind.ENTERED, MemberRoute.Report.CONNECTED, known)))
                .extracting(Finding::severity)
                .containsExactly(Finding.Severity.WARNING);
    }

    private MemberView routed(Standing standing, MemberRoute.Kind route, MemberRoute.Report report) {
        return routed(
                standing, route, report, member("b", standing, 10).clientUrl().filter(_ -> standing.isUp()));
    }

    private MemberView routed(
            Standing standing, MemberRoute.Kind route, MemberRoute.Report report, Optional<URI> address) {
        MemberView b = member("b", standing, 10);
        return new MemberView(
                b.id(),
                b.name(),
                address,
                standing,
                b.raftTerm(),
                b.raftIndex(),
                b.etcdIndex(),
                b.latency(),
                b.downSince(),
                false,
                b.status(),
                new MemberRoute(route, List.of(URI.create("http://localhost:2379")), report));
    }

    /** Also checks that each finding has a title and a remedy. */
    private List<Finding> poll(MemberView... members) {
        now = now.plusSeconds(1);
        ClusterView cluster = new ClusterView(List.of(members), Optional.empty());
        history = history.after(cluster, now);
        var facts =
                Stream.of(members).collect(Collectors.toMap(MemberView::id, _ -> new MemberFacts(quotaBytes, server)));
        List<Finding> findings = new Observations(cluster, history, facts, client, false, now).findings();
        for (Finding finding : findings) {
            FindingText text = FindingText.of(finding, now, Texts.load());
            assertThat(List.of(text.title(), text.remedy())).noneMatch(words -> words.isEmpty() || words.contains("{"));
        }
        return findings;
    }

    private Validity validity(int lifetimeDays, int daysLeft) {
        Instant notAfter = now.plus(Duration.ofDays(daysLeft));
        return new Validity(notAfter.minus(Duration.ofDays(lifetimeDays)), notAfter);
    }

    private MemberView member(String name, Standing standing, long raftIndex) {
        return new MemberView(
                "id-" + name,
                name,
                Optional.of(URI.create("https://" + name + ":2379")),
                standing,
                OptionalLong.of(term),
                OptionalLong.of(raftIndex),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.of(new Maintenance.Status("3.5.30", bytes, 100, OptionalLong.empty(), false, alarms))
                        .filter(_ -> standing.isUp()));
    }
}
