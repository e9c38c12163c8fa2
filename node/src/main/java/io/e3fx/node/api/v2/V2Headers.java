package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.cluster.ClusterId;
import io.e3fx.node.machine.Applied;

/** The v2 response headers that identify the cluster and the state, spelled as in etcd. */
final class V2Headers {
    private static final String CLUSTER_ID = "X-Etcd-Cluster-Id";
    private static final String ETCD_INDEX = "X-Etcd-Index";
    private static final String RAFT_INDEX = "X-Raft-Index";
    private static final String RAFT_TERM = "X-Raft-Term";

    private V2Headers() {}

    /** Adds the cluster ID, which key and member responses carry. */
    static void addClusterId(ServerExchange exchange, ClusterId clusterId) {
        exchange.addHeader(CLUSTER_ID, clusterId.text());
    }

    /**
     * Adds the indexes and term of a successful key response. {@code etcdIndex} is passed separately because it differs
     * between the writes of a batch.
     */
    static void addState(ServerExchange exchange, long etcdIndex, Applied applied) {
        addEtcdIndex(exchange, etcdIndex);
        exchange.addHeader(RAFT_INDEX, applied.raftIndex());
        exchange.addHeader(RAFT_TERM, applied.raftTerm());
    }

    /** Adds the etcd index, the only state header of an error response. */
    static void addEtcdIndex(ServerExchange exchange, long etcdIndex) {
        exchange.addHeader(ETCD_INDEX, etcdIndex);
    }
}
