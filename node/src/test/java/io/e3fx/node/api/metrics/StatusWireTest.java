package io.e3fx.node.api.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.RawClient.Response;
import io.e3fx.node.WireTest;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.machine.State;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.V3Request;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the version, health and member list endpoints (recorded cases version, health, cluster-members). */
final class StatusWireTest extends WireTest {
    private static final String MEMBER =
            "{\"id\":\"8e9e05c52164694d\",\"name\":\"default\",\"peerURLs\":[\"http://localhost:2380\"],"
                    + "\"clientURLs\":[\"http://127.0.0.1:0\"]}";

    @Test
    void versionResponseMatchesEtcdFormat() throws IOException {
        assertThat(get("/version").body()).isEqualTo("{\"etcdserver\":\"3.5.30\",\"etcdcluster\":\"3.5.0\"}");
    }

    @Test
    void clusterVersionIsUndecidedUntilLeaderSetsIt() throws IOException {
        node.consensus().replaceWith(unpublished());
        assertThat(get("/version").body()).isEqualTo("{\"etcdserver\":\"3.5.30\",\"etcdcluster\":\"not_decided\"}");
    }

    @Test
    void reportsHealthyWhenReadyWithLeaderAndQuorum() throws IOException {
        Response response = get("/health");
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("{\"health\":\"true\",\"reason\":\"\"}");
    }

    @Test
    void memberWithoutV3StoreIsLiveButNotReady() throws IOException {
        node.consensus().replaceWith(unpublished());

        assertUnhealthy("NOT READY");
        assertThat(get("/health?serializable=true").status()).isEqualTo(503);
        assertThat(get("/readyz").status()).isEqualTo(503);
        assertThat(get("/readyz/linearizable_read").status()).isEqualTo(503);
        assertThat(get("/livez").status()).isEqualTo(200);
        assertThat(get("/livez/serializable_read").status()).isEqualTo(200);
    }

    @Test
    void reportsUnhealthyWithoutLeader() throws IOException {
        node.consensus().loseLeader();
        assertUnhealthy("RAFT NO LEADER");
    }

    @Test
    void reportsUnhealthyWithoutQuorum() throws IOException {
        node.consensus().failWith(new NotCommittedException("etcdserver: request timed out"));
        assertUnhealthy("RANGE ERROR:etcdserver: request timed out");
        assertThat(get("/health?serializable=true").status()).isEqualTo(200);
    }

    @Test
    void reportsUnhealthyOnAlarmUnlessExcluded() throws IOException {
        Alarm full = new Alarm(1, Alarm.Kind.NOSPACE);
        node.consensus().propose(new Command.V3Operation<>(new V3Request.Arm(full), Instant.EPOCH));

        assertUnhealthy("ALARM NOSPACE");
        assertThat(get("/health?exclude=NOSPACE").body()).isEqualTo("{\"health\":\"true\",\"reason\":\"\"}");
        assertThat(get("/readyz").status()).isEqualTo(200);
    }

    @Test
    void eachCheckHasItsOwnPath() throws IOException {
        assertThat(get("/readyz/linearizable_read?verbose").body()).isEqualTo("[+]linearizable_read ok\nok\n");
        assertThat(get("/readyz/data_corruption").body()).isEqualTo("ok\n");
        Alarm corrupt = new Alarm(1, Alarm.Kind.CORRUPT);
        node.consensus().propose(new Command.V3Operation<>(new V3Request.Arm(corrupt), Instant.EPOCH));
        node.consensus().failWith(new NotCommittedException("etcdserver: request timed out"));

        assertThat(get("/livez/serializable_read?verbose").body()).isEqualTo("[+]serializable_read ok\nok\n");
        assertThat(get("/readyz/serializable_read").status()).isEqualTo(200);
        assertThat(get("/readyz/non_learner").status()).isEqualTo(200);
        assertThat(get("/readyz/linearizable_read").status()).isEqualTo(503);
        assertThat(get("/readyz/data_corruption").body())
                .isEqualTo("[-]data_corruption failed: alarm activated: CORRUPT\n\n");
        assertThat(get("/livez/linearizable_read").status()).isEqualTo(404);
    }

    @Test
    void memberWithoutQuorumIsLiveButNotReady() throws IOException {
        assertThat(get("/livez").body()).isEqualTo("ok\n");
        assertThat(get("/readyz").body()).isEqualTo("ok\n");
        node.consensus().failWith(new NotCommittedException("etcdserver: request timed out"));

        assertThat(get("/livez?verbose").body()).isEqualTo("[+]serializable_read ok\nok\n");
        assertThat(get("/readyz").status()).isEqualTo(503);
        assertThat(get("/readyz").body())
                .isEqualTo("[+]data_corruption ok\n[+]non_learner ok\n[+]serializable_read ok\n"
                        + "[-]linearizable_read failed: etcdserver: request timed out\n\n");
        assertThat(get("/readyz?exclude=linearizable_read").status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v2/members", "/v2/members/"})
    void listsMembersWithClusterId(String path) throws IOException {
        Response response = get(path);
        assertThat(response.body()).isEqualTo("{\"members\":[" + MEMBER + "]}\n");
        assertThat(response.header("X-Etcd-Cluster-Id")).isEqualTo("cdf818194e3a8c32");
    }

    @Test
    void leaderEndpointReturnsLeaderDetails() throws IOException {
        assertThat(get("/v2/members/leader").body()).isEqualTo(MEMBER + "\n");
    }

    @Test
    void reportsNoLeaderDuringElection() throws IOException {
        node.consensus().loseLeader();
        Response response = get("/v2/members/leader");
        assertThat(response.status()).isEqualTo(503);
        assertThat(response.body()).isEqualTo("{\"message\":\"During election\"}");
    }

    @Test
    void machinesEndpointListsClientUrls() throws IOException {
        assertThat(get("/v2/machines").body()).isEqualTo("http://127.0.0.1:0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/v2", "/v2/keysfoo", "/v2/leader", "/v2/machines/", "/v2/stats/", "/nothing"})
    void unknownPathsReturnPlain404(String path) throws IOException {
        Response response = get(path);
        assertThat(response.status()).isEqualTo(404);
        assertThat(response.body()).isEqualTo("404 page not found\n");
    }

    private void assertUnhealthy(String reason) throws IOException {
        Response response = get("/health");
        assertThat(response.status()).isEqualTo(503);
        assertThat(response.body()).isEqualTo("{\"health\":\"false\",\"reason\":\"" + reason + "\"}\n");
    }

    private static State unpublished() {
        return State.initial(
                Membership.initial(Map.of("default", List.of(new MemberUrl("http://localhost:2380"))), "etcd-cluster"));
    }

    private Response get(String path) throws IOException {
        return client.send("GET", path).response();
    }
}
