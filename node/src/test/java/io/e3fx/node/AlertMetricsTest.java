package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the metrics that etcd's alerts and dashboard use (contrib/mixin in etcd's repository). {@code MetricsTest}
 * covers the peer metrics.
 */
@Timeout(120)
class AlertMetricsTest {
    @Test
    void exportsAlertMetricsAndCountsAppliedRequests(@TempDir Path folder) throws Exception {
        try (StartedNode node = StartedNode.alone(folder, "--quota-backend-bytes=1000000")) {
            node.post("/v3/kv/put", "{\"key\":\"YQ==\"}");
            node.post("/v3/kv/put", "{\"key\":\"YQ==\",\"lease\":1}"); // This put fails: lease 1 does not exist.
            node.post("/v3/kv/txn", """
                    {"success":[{"request_put":{"key":"Yg=="}},{"request_txn":{"success":[{"request_put":{"key":"Yw=="}}]}}]}""");
            node.post("/v3/kv/deleterange", "{\"key\":\"Yg==\"}");

            // Poll, because two metrics may appear late. The quota appears only after startup, and a gRPC call is
            // counted only after its response is sent.
            String metrics = "";
            while (!metrics.contains("\netcd_server_quota_backend_bytes 1000000.0\n")
                    || !metrics.contains("grpc_code=\"OK\",grpc_method=\"DeleteRange\"")) {
                metrics = node.get("/metrics").body();
            }

            assertThat(metrics)
                    .contains(
                            "\netcd_mvcc_put_total 3.0\n",
                            "\netcd_mvcc_delete_total 1.0\n",
                            "\netcd_mvcc_txn_total 1.0\n",
                            "\netcd_debugging_mvcc_keys_total 2.0\n",
                            "\netcd_debugging_mvcc_watcher_total 0.0\n",
                            "\ngrpc_server_handling_seconds_bucket{grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\","
                                    + "grpc_type=\"unary\",le=\"+Inf\"} 2\n")
                    .containsPattern("\netcd_disk_backend_commit_duration_seconds_count [1-9]")
                    .contains(
                            "\netcd_disk_wal_fsync_duration_seconds_bucket{",
                            "\netcd_mvcc_db_total_size_in_bytes ",
                            "\netcd_mvcc_db_total_size_in_use_in_bytes ",
                            "\netcd_network_client_grpc_received_bytes_total ",
                            "\netcd_network_client_grpc_sent_bytes_total ",
                            "\netcd_server_has_leader 1",
                            "\netcd_server_leader_changes_seen_total ",
                            "\netcd_server_proposals_applied_total ",
                            "\netcd_server_proposals_committed_total ",
                            "\netcd_server_proposals_failed_total ",
                            "\netcd_server_proposals_pending ",
                            "\ngrpc_server_handled_total{",
                            "\ngrpc_server_started_total{");
        }
    }
}
