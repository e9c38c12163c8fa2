package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.RawClient.Response;
import io.e3fx.node.WireTest;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests the Cluster and Maintenance services end to end through the JSON gateway. */
class MaintenanceWireTest extends WireTest {
    private static final String HEADER =
            "\"cluster_id\":\"14841639068965178418\",\"member_id\":\"10276657743932975437\"";
    private static final String MEMBER = "10276657743932975437";

    @Test
    void membersAreListed() throws IOException {
        assertThat(post("cluster/member/list", "{\"linearizable\":true}").body())
                .isEqualTo("{\"header\":{"
                        + HEADER
                        + ",\"raft_term\":\"1\"},\"members\":[{\"ID\":\""
                        + MEMBER
                        + "\",\"name\":\"default\",\"peerURLs\":[\"http://localhost:2380\"],"
                        + "\"clientURLs\":[\"http://127.0.0.1:0\"]}]}");
    }

    @Test
    void noSpaceAlarmBlocksV3WritesButNotV2Writes() throws IOException {
        post("maintenance/alarm", "{\"action\":\"ACTIVATE\",\"alarm\":\"NOSPACE\",\"memberID\":\"1\"}");

        Response rejected = post("kv/put", "{\"key\":\"YQ==\",\"value\":\"YQ==\"}");
        assertThat(rejected.status()).isEqualTo(429);
        assertThat(rejected.body()).contains("\"etcdserver: mvcc: database space exceeded\"");
        assertThat(client.send("PUT", "/v2/keys/a?value=b").response().status()).isEqualTo(201);

        post("maintenance/alarm", "{\"action\":\"DEACTIVATE\",\"alarm\":\"NOSPACE\"}");
        assertThat(post("kv/put", "{\"key\":\"YQ==\",\"value\":\"YQ==\"}").status())
                .isEqualTo(200);
    }

    @Test
    void streamsSnapshotInChunks() throws IOException {
        Response snapshot = post("maintenance/snapshot", "{}");

        assertThat(snapshot.status()).isEqualTo(200);
        assertThat(snapshot.body().lines()).hasSizeGreaterThan(1).allMatch(line -> line.contains("\"blob\":"));
    }

    private Response post(String path, String body) throws IOException {
        return client.sendJson("POST", "/v3/" + path, body).response();
    }
}
