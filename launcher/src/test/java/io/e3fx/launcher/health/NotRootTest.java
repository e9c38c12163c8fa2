package io.e3fx.launcher.health;

import static io.e3fx.client.members.ObservedMember.ObservedState.FOLLOWER;
import static io.e3fx.client.members.ObservedMember.ObservedState.ISOLATED;
import static io.e3fx.client.members.ObservedMember.ObservedState.LEADER;
import static io.e3fx.client.members.ObservedMember.ObservedState.ROLE_UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.cluster.MemberPoller;
import io.e3fx.client.members.EnteredAddresses;
import io.e3fx.client.members.MemberObserver;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.members.TwinCheck;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.usage.ClusterScan;
import io.e3fx.launcher.usage.Space;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a user who may not call Status learns from the metrics. */
class NotRootTest {

    private static final Predicate<SentRequest> METRICS =
            request -> request.target().equals("/metrics");

    private final TestKit kit = new TestKit();
    private final TestCluster cluster = kit.cluster(3, MemberFlags.NOT_ROOT);
    private final V3Client client = new V3Client(cluster.endpoints(), kit.options());
    private final FactsReader reader = new FactsReader(kit.options(), Optional.empty());
    private final MemberObserver observer = new MemberObserver(
            new MemberPoller(client, kit.clock()),
            new EnteredAddresses(cluster.endpoints(), Map.of()),
            TwinCheck.of(client),
            reader.forPolls(Duration.ofSeconds(1)));

    @BeforeEach
    void fill() {
        cluster.put("/a", "1");
    }

    @AfterEach
    void close() {
        client.close();
        kit.close();
    }

    @Test
    void readsMetricsOncePerTerm() throws Exception {
        assertThat(poll()).allSatisfy(member -> {
            assertThat(member.version()).contains("3.5.30");
            assertThat(member.dbSizeBytes()).isPresent();
            assertThat(member.status()).isEmpty();
        });
        assertThat(states()).containsExactly(LEADER, FOLLOWER, FOLLOWER);
        assertThat(cluster.traffic().takeRequests()).filteredOn(METRICS).hasSize(3);

        cluster.changeLeader(cluster.member("m3"));
        assertThat(states()).containsExactly(FOLLOWER, FOLLOWER, LEADER);
        assertThat(cluster.traffic().takeRequests()).filteredOn(METRICS).hasSize(3);
    }

    @Test
    void ignoresMetricsOfAnEarlierTerm() throws Exception {
        assertThat(states()).startsWith(LEADER);
        cluster.changeLeader(cluster.member("m3"));
        holdMetricsOf("m1");
        assertThat(states()).containsExactly(ROLE_UNKNOWN, FOLLOWER, LEADER);
    }

    @Test
    void showsNoRolesUntilARegularReadFindsTheLeader() throws Exception {
        holdMetricsOf("m1");
        assertThat(states()).containsOnly(ROLE_UNKNOWN);
        ObservedMember leader = poll().getFirst();
        assertThat(leader.version()).isEmpty();

        MemberFacts facts = reader.read(leader, MemberFacts.NONE, Duration.ofMinutes(1), false);
        assertThat(facts.quotaBytes()).isPresent();
        assertThat(states()).containsExactly(LEADER, FOLLOWER, FOLLOWER);
    }

    @Test
    void partitionedLeaderLosesItsRole() throws Exception {
        assertThat(states()).startsWith(LEADER);
        cluster.member("m1").isolate();
        assertThat(states()).as("the poll that may overlap the election").doesNotContain(LEADER, ISOLATED);
        assertThat(states()).startsWith(ISOLATED).containsOnlyOnce(LEADER);
    }

    @Test
    void forgetsMetricsThatAreNotRefreshed() throws Exception {
        assertThat(states()).startsWith(LEADER);
        kit.clock().advance(Duration.ofMinutes(1));
        assertThat(poll()).allMatch(member -> member.dbSizeBytes().isEmpty() && !member.isLeader());
    }

    @Test
    void doctorChecksEverythingButTheLag() throws Exception {
        Examination doctor = new Examination(client, reader, kit.clock(), Optional.empty());
        Examination.Report report = kit.clock().call(() -> doctor.run(Duration.ofSeconds(5)));
        assertThat(report.last().verdict().findings())
                .filteredOn(Finding.Unchecked.class::isInstance)
                .containsExactly(new Finding.Unchecked(Finding.Check.LAG, List.of("m1", "m2", "m3")));
    }

    @Test
    void storageUsesOnlyMetricsThatNameTheMember() throws Exception {
        V3Client first = client.via(cluster.member("m1").endpoint());
        assertThat(space(new ClusterScan(first, reader::metrics))).isPresent();
        assertThat(space(new ClusterScan(
                        first, _ -> reader.metrics(cluster.member("m2").endpoint()))))
                .isEmpty();
    }

    private Optional<Space> space(ClusterScan scan) throws Exception {
        return kit.clock().call(() -> scan.run(Bytes.EMPTY, '/', (_, _) -> {})).space();
    }

    private void holdMetricsOf(String name) {
        cluster.traffic()
                .holdNextResponse(METRICS.and(request -> request.member().name().equals(name)));
    }

    private List<ObservedState> states() throws Exception {
        return poll().stream().map(ObservedMember::observedState).toList();
    }

    private List<ObservedMember> poll() throws Exception {
        kit.clock().advance(Duration.ofSeconds(1));
        return kit.clock().call(() -> {
            try (ExecutorService threads = kit.clock().executor("poll")) {
                return observer.poll(threads, response -> response, _ -> {}).members();
            }
        });
    }
}
