package io.e3fx.client.v2;

import static io.e3fx.client.v2.Clients.client;
import static io.e3fx.client.v2.Clients.unreachable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.FakeMember;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberPoller;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.transport.Scheduler;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the cluster queries: members, leader, health and statistics. */
@Timeout(30)
class V2ClientClusterTest {

    @Test
    void listsMembersInOrder() throws Exception {
        String body =
                "{\"members\":[{\"id\":\"ade526d28b1f92f7\",\"name\":\"etcd1\",\"peerURLs\":[\"http://etcd1:2380\"],"
                        + "\"clientURLs\":[\"http://0.0.0.0:2379\",\"http://a:1\"]},{\"id\":\"bd\",\"name\":\"\",\"peerURLs\":"
                        + "[\"http://etcd_3:2380\"],\"clientURLs\":[]}]}\n";
        try (FakeMember member = FakeMember.json(200, body);
                V2Client client = client(member.endpoint())) {
            assertThat(client.members().value())
                    .containsExactly(
                            new Member(
                                    "ade526d28b1f92f7",
                                    "etcd1",
                                    List.of(URI.create("http://etcd1:2380")),
                                    List.of(URI.create("http://0.0.0.0:2379"), URI.create("http://a:1"))),
                            new Member("bd", "", List.of(URI.create("http://etcd_3:2380")), List.of()));
        }
    }

    @Test
    void leaderQueryFailsOverDuringElection() throws Exception {
        String leader = "{\"id\":\"bd\",\"name\":\"etcd3\",\"peerURLs\":[],\"clientURLs\":[]}\n";
        try (FakeMember isolated = FakeMember.json(503, "{\"message\":\"During election\"}");
                FakeMember good = FakeMember.json(200, leader);
                V2Client both = client(unreachable(), isolated.endpoint(), good.endpoint());
                V2Client alone = client(unreachable(), isolated.endpoint());
                V2Client none = client(unreachable())) {
            assertThat(both.leader().value()).map(Member::name).contains("etcd3");
            assertThat(alone.leader().value()).isEmpty();
            assertThatThrownBy(none::leader).isInstanceOf(UnavailableException.class);
        }
    }

    @Test
    void statsAreReadWithOrWithoutALeader() throws Exception {
        String following = "{\"name\":\"etcd2\",\"id\":\"d2\",\"state\":\"StateFollower\","
                + "\"startTime\":\"2026-01-02T04:04:05.5+01:00\",\"leaderInfo\":{\"leader\":\"bd\",\"uptime\":\"1m2.5s\","
                + "\"startTime\":\"2026-01-02T03:04:06Z\"},\"recvAppendRequestCnt\":1}";
        String lost = "{\"name\":\"etcd2\",\"id\":\"d2\",\"state\":\"StatePreCandidate\",\"startTime\":"
                + "\"2026-01-02T03:04:05Z\",\"leaderInfo\":{\"leader\":\"\",\"startTime\":\"0001-01-01T00:00:00Z\"}}";
        try (FakeMember first = FakeMember.json(200, following);
                FakeMember second = FakeMember.json(200, lost);
                V2Client client = client(first.endpoint())) {
            assertThat(client.stats().value())
                    .isEqualTo(new MemberStats("d2", MemberStats.Role.FOLLOWER, Optional.of("bd"), Optional.empty()));
            assertThat(client.via(second.endpoint()).stats().value())
                    .isEqualTo(new MemberStats("d2", MemberStats.Role.CANDIDATE, Optional.empty(), Optional.empty()));
        }
    }

    /** The first case is what the only surviving follower of three responds in etcd 3.5.30. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                503 | {"message":"During election"}                          | CANDIDATE |
                200 | {"id":"bd","name":"b","peerURLs":[],"clientURLs":[]} | FOLLOWER  | bd
                200 | {"id":"d2","name":"d","peerURLs":[],"clientURLs":[]} | LEADER    | d2
                404 | {"message":"Not found"}                                | LEADER    | d2
                """)
    void pollVerifiesClaimOfLeadership(int status, String leader, MemberStats.Role role, String leaderId)
            throws Exception {
        String claim = """
            {"name":"d","id":"d2","state":"StateLeader","leaderInfo":{"leader":"d2"}}
            """;
        try (FakeMember member = new FakeMember((request, out) -> {
                    if (request.line().contains("/v2/members/leader")) {
                        FakeMember.write(out, status, "application/json", "", leader);
                    } else {
                        FakeMember.write(out, 200, "application/json", "", claim);
                    }
                });
                V2Client client = client(member.endpoint())) {
            MemberPoller poller = new MemberPoller(client, Scheduler.SYSTEM);

            assertThat(poller.request(member.endpoint()).stats().value())
                    .isEqualTo(new MemberStats("d2", role, Optional.ofNullable(leaderId), Optional.empty()));
        }
    }

    @Test
    void healthCheckReportsUnhealthyMemberWithoutThrowing() throws Exception {
        try (FakeMember good = new FakeMember(
                        (_, out) -> FakeMember.write(out, 200, "text/plain", "", "{\"health\":\"true\"}"));
                FakeMember bad = new FakeMember(
                        (_, out) -> FakeMember.write(out, 503, "text/plain", "", "{\"health\":\"false\"}\n"));
                V2Client client = client(good.endpoint())) {
            assertThat(client.health().value()).isEqualTo(Health.HEALTHY);
            assertThat(client.via(bad.endpoint()).health().value()).isEqualTo(Health.UNHEALTHY);
        }
    }
}
