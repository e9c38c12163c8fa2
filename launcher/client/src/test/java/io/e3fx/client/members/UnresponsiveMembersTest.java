package io.e3fx.client.members;

import static io.e3fx.client.members.ObservedMember.ObservedState.DOWN;
import static io.e3fx.client.members.ObservedMember.ObservedState.FOLLOWER;
import static io.e3fx.client.members.ObservedMember.ObservedState.LEADER;
import static io.e3fx.client.members.ObservedMember.ObservedState.LEADERLESS;
import static io.e3fx.client.members.ObservedMember.ObservedState.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.members.MemberLocator.Location;
import io.e3fx.client.members.MemberLocator.Round;
import io.e3fx.client.members.MemberRoute.Kind;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.transport.Endpoint;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UnresponsiveMembersTest {

    private static final String CONNECTED = "etcd_network_active_peers{Local=\"a\",Remote=\"b\"} 1\n";
    private static final String DISCONNECTED = "etcd_network_active_peers{Local=\"a\",Remote=\"b\"} 0\n";
    private static final String ROUND_TRIPS = "etcd_network_peer_round_trip_time_seconds_count{To=\"b\"} ";

    private Instant now = Instant.EPOCH;
    private String metrics = "404 page not found";
    private int readCount;
    private Optional<Endpoint> lastAddress = Optional.empty();
    private Kind route = Kind.ADVERTISED;
    private final UnresponsiveMembers members = new UnresponsiveMembers(
            _ -> {
                readCount++;
                return Optional.of(metrics);
            },
            () -> now);

    @Test
    void memberIsDownOnlyWhenLeaderCannotReachItEither() throws Exception {
        lastAddress = Optional.of(Endpoint.parse("b:1"));
        metrics = CONNECTED;
        assertThat(poll(LEADER, "a").observedState()).isEqualTo(UNREACHABLE);

        metrics = DISCONNECTED;
        ObservedMember down = poll(LEADER, "a");
        assertThat(down.observedState()).isEqualTo(DOWN);
        assertThat(down.downSince()).contains(now.minusSeconds(1));
    }

    @Test
    void doesNotTimeAnOutageThatBeganBeforeTheFirstPoll() throws Exception {
        metrics = DISCONNECTED;
        ObservedMember down = poll(LEADER, "a");
        assertThat(down.observedState()).isEqualTo(DOWN);
        assertThat(down.downSince()).isEmpty();
    }

    @Test
    void trustsMetricsOfAnotherMemberOnlyIfThatOneHasLeader() throws Exception {
        metrics = DISCONNECTED + "etcd_server_id{server_id=\"a\"} 1\netcd_server_has_leader 0\n";
        assertThat(poll(LEADER, "a").observedState()).isEqualTo(UNREACHABLE);

        metrics =
                "etcd_network_active_peers{Local=\"b\",Remote=\"1\"} 1\netcd_server_id{server_id=\"b\"} 1\netcd_server_has_leader 1\n";
        assertThat(poll(LEADER, "a").route().report()).isEqualTo(MemberRoute.Report.CONNECTED);
    }

    @Test
    void withoutMetricsMemberIsMarkedDownOnlyIfPreviouslyReachable() throws Exception {
        assertThat(poll(LEADER, "a").observedState()).isEqualTo(UNREACHABLE);

        lastAddress = Optional.of(Endpoint.parse("b:1"));
        assertThat(poll(LEADER, "a").observedState()).isEqualTo(DOWN);
    }

    @Test
    void learnsFromFollowerThatUnreachableMemberIsLeader() throws Exception {
        ObservedMember leader = poll(FOLLOWER, "b");
        ObservedCluster view = new ObservedCluster(List.of(witness(FOLLOWER), leader), Optional.empty());

        assertThat(view.reportedLeader()).contains(leader);
        assertThat(view.leader()).isEmpty();
        assertThat(view.hasQuorum()).isTrue();
    }

    @Test
    void reportFromPeerWithoutLeaderDoesNotMarkUnprobedMemberDown() throws Exception {
        metrics = DISCONNECTED;
        assertThat(poll(LEADERLESS, "").observedState()).isEqualTo(DOWN);

        route = Kind.AMBIGUOUS;
        assertThat(poll(LEADERLESS, "").observedState()).isEqualTo(UNREACHABLE);
    }

    @Test
    void infersThatMemberIsConnectedFromHeartbeatMetricsOfE3fxLeader() throws Exception {
        metrics = ROUND_TRIPS + "5\n";
        assertThat(poll(LEADER, "a").route().report()).isEqualTo(MemberRoute.Report.NONE);

        metrics = ROUND_TRIPS + "9\n";
        assertThat(poll(LEADER, "a").route().report()).isEqualTo(MemberRoute.Report.CONNECTED);
        now = now.plusSeconds(1);
        assertThat(poll(LEADER, "a").observedState()).isEqualTo(DOWN);
    }

    @Test
    void metricsAreReadEveryTenSecondsWhileNothingChanges() throws Exception {
        for (int second = 0; second < 100; second++) {
            var _ = poll(LEADER, "a");
        }

        assertThat(readCount).isEqualTo(13);
    }

    private ObservedMember poll(ObservedState observedState, String leaderId) throws InterruptedException {
        now = now.plusSeconds(1);
        ObservedMember witness = witness(observedState);
        Endpoint address = new Endpoint(witness.clientUrl().orElseThrow());
        Location silent = new Location(MemberLocatorTest.member("b", "b", "b:1"), lastAddress, Optional.empty(), route);
        Round round = new Round(
                List.of(silent),
                Map.of(address, Optional.of(MemberLocatorTest.response("a", leaderId, address))),
                Set.of());
        return members.describe(
                        List.of(silent), new ObservedCluster(List.of(witness), Optional.empty()), round, Set.of())
                .getFirst();
    }

    private static ObservedMember witness(ObservedState state) {
        return new ObservedMember(
                "1",
                "etcd1",
                Optional.of(URI.create("http://127.0.0.1:1")),
                state,
                OptionalLong.of(2),
                OptionalLong.of(10),
                OptionalLong.of(10),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                new MemberRoute(Kind.ADVERTISED, List.of(), List.of(), MemberRoute.Report.NONE));
    }
}
