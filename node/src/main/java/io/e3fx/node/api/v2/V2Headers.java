package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.cluster.ClusterId;
import io.e3fx.node.machine.Applied;

/**
 * Adds the v2 response headers for the cluster ID, the indexes and the Raft term. Their names are spelled as in etcd.
 */
final class V2Headers {
    private static final String CLUSTER_ID = "X-Etcd-Cluster-Id";
    private static final String ETCD_INDEX = "X-Etcd-Index";
    private static final String RAFT_INDEX = "X-Raft-Index";
    private static final String RAFT_TERM = "X-Raft-Term";

    private V2Headers() {}

    /** Adds the cluster ID header, which responses of the keys, members and auth APIs carry. */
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

    /**
     * Adds only the etcd index header. Error responses use this directly, because they omit the Raft index and term.
     */
    static void addEtcdIndex(ServerExchange exchange, long etcdIndex) {
        exchange.addHeader(ETCD_INDEX, etcdIndex);
    }
}
