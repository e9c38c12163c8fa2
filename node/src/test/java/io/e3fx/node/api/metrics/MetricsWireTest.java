package io.e3fx.node.api.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.RawClient.Response;
import io.e3fx.node.WireTest;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests {@code /metrics} and {@code /debug/vars} (recorded cases metrics, debug-vars). */
final class MetricsWireTest extends WireTest {
    @Test
    void usesPrometheusTextFormat() throws IOException {
        Response response = get("/metrics");
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.header("Content-Type")).isEqualTo("text/plain; version=0.0.4; charset=utf-8");
        assertThat(response.body())
                .contains(
                        "\netcd_server_has_leader 1.0\n",
                        "\netcd_server_is_leader 1.0\n",
                        "\netcd_server_is_learner 0.0\n",
                        "\netcd_server_proposals_pending 3.0\n",
                        "\netcd_debugging_store_writes_total{action=\"set\"} 2.0\n",
                        "\netcd_cluster_version{cluster_version=\"3.5\"} 1.0\n");
    }

    @Test
    void respondsToHeadWithoutBody() throws IOException {
        assertThat(client.send("HEAD", "/metrics").head().status()).isEqualTo(200);
        assertThat(get("/metrics").status()).isEqualTo(200);
    }

    @Test
    void countsCompletedRequests() throws IOException {
        client.send("PUT", "/v2/keys/a?value=1").response();
        get("/v2/keys/a");
        get("/v2/keys/nothing");
        get("/v2/members");
        get("/nothing");
        String text = get("/metrics").body();
        String name = "\ne3fx_http_request_duration_seconds_count";
        assertThat(text)
                .contains(name + "{code=\"201\",endpoint=\"keys\",method=\"PUT\"} 1\n")
                .contains(name + "{code=\"200\",endpoint=\"keys\",method=\"GET\"} 1\n")
                .contains(name + "{code=\"404\",endpoint=\"keys\",method=\"GET\"} 1\n")
                .contains(name + "{code=\"200\",endpoint=\"members\",method=\"GET\"} 1\n")
                .contains(name + "{code=\"404\",endpoint=\"other\",method=\"GET\"} 1\n")
                .contains("\ne3fx_store_keys 1.0\n");
    }

    @Test
    void countsV3CallsByStatus() throws IOException {
        client.send("POST", "/v3/cluster/member/list", "Content-Length: 0").response();
        client.send("POST", "/v3/kv/range", "Content-Length: 0").response();
        client.sendJson("POST", "/v3/kv/put", "no JSON").response();
        String of = "grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"} 1.0\n";
        assertThat(get("/metrics").body())
                .contains(
                        "\ngrpc_server_started_total{grpc_method=\"Range\"," + of,
                        "\ngrpc_server_handled_total{grpc_code=\"InvalidArgument\",grpc_method=\"Range\"," + of,
                        "\ngrpc_server_handled_total{grpc_code=\"InvalidArgument\",grpc_method=\"Put\"," + of,
                        "\ngrpc_server_handled_total{grpc_code=\"OK\",grpc_method=\"MemberList\"",
                        "\netcd_network_client_grpc_received_bytes_total 0.0\n",
                        "\netcd_mvcc_db_total_size_in_bytes ")
                .containsPattern("\netcd_network_client_grpc_sent_bytes_total [1-9]");
    }

    @Test
    void countsWatchRequestsWithoutRecordingLatency() throws IOException {
        client.send("PUT", "/v2/keys/a?value=1").response();
        get("/v2/keys/a?wait=true&waitIndex=1");
        assertThat(get("/metrics").body())
                .contains("\netcd_debugging_store_watch_requests_total 1.0\n")
                .doesNotContain(
                        "_count{code=\"200\",endpoint=\"keys\",method=\"GET\"}",
                        "etcd_debugging_store_reads_total{action=\"get\"} 1.0\n");
    }

    @Test
    void reportsMissingLeader() throws IOException {
        node.consensus().loseLeader();
        assertThat(get("/metrics").body()).contains("\netcd_server_has_leader 0.0\n");
    }

    @Test
    void formatsDebugVarsLikeGo() throws IOException {
        Response response = get("/debug/vars");
        assertThat(response.header("Content-Type")).isEqualTo("application/json; charset=utf-8");
        assertThat(response.body())
                .matches("(?s)\\{\n\"cmdline\": \\[\"e3fx-node\",\"--name\",\"default\",\"http://host/\"],\n"
                        + "\"memstats\": \\{\"Alloc\":\\d+,.*},\n"
                        + "\"raft.status\": \\{\"id\":\"8e9e05c52164694d\",\"term\":1,\"commit\":10,"
                        + "\"lead\":\"8e9e05c52164694d\",\"raftState\":\"StateLeader\",\"applied\":3,"
                        + "\"progress\":\\{\"abc\":\\{\"match\":12,\"next\":13}}}\n}\n");
    }

    private Response get(String path) throws IOException {
        return client.send("GET", path).response();
    }
}
