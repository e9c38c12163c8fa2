package io.e3fx.node.api.metrics;

import io.e3fx.json.JsonObject;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.machine.Consensus;

/** Serves the versions of the member and of its cluster (recorded case "version"). Thread-safe. */
final class VersionEndpoint {
    private final Consensus consensus;

    VersionEndpoint(Consensus consensus) {
        this.consensus = consensus;
    }

    void respond(ServerExchange exchange) {
        String cluster = consensus.applied().state().etcdVersion().orElse("not_decided");
        exchange.respondJson(
                200,
                JsonObject.EMPTY.with("etcdserver", ServedMember.ETCD_VERSION).with("etcdcluster", cluster));
    }
}
