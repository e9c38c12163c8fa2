package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.RequestBody;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.cluster.ClusterId;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.State;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.StoreError;
import io.e3fx.node.v2.V2ErrorCode;
import java.time.InstantSource;
import java.util.function.Consumer;

/** The dependencies shared by the endpoints that read and change the cluster's state. */
record EndpointContext(Consensus consensus, AccessControl access, InstantSource clock, V2Limits limits) {
    private static final StoreError TOO_LARGE =
            new StoreError(V2ErrorCode.INVALID_FORM, Bytes.of("http: POST too large"), 0);
    private static final String MANY_BODIES = "too many concurrent large requests: try again";
    private static final StoreError NO_CAPACITY = new StoreError(V2ErrorCode.RAFT_INTERNAL, Bytes.of(MANY_BODIES), 0);

    /** Reads a form body and passes it to {@code consumer}. Responds with error 210 if it is too long. */
    void readForm(ServerExchange exchange, Consumer<byte[]> consumer) {
        exchange.readBody(
                limits.form(),
                new RequestBody.Handlers(
                        consumer,
                        () -> ErrorResponse.send(exchange, TOO_LARGE),
                        () -> ErrorResponse.send(exchange, NO_CAPACITY)));
    }

    /** Reads a JSON body and passes it to {@code consumer}. Responds with 413 if it is too long. */
    void readJson(ServerExchange exchange, Consumer<byte[]> consumer) {
        String tooLong = "the request body is longer than " + limits.json().maxBytes() + " bytes";
        exchange.readBody(
                limits.json(),
                new RequestBody.Handlers(
                        consumer,
                        () -> exchange.respondMessage(413, tooLong),
                        () -> exchange.respondMessage(503, MANY_BODIES)));
    }

    /** Returns the state that this member has applied. */
    State state() {
        return consensus.applied().state();
    }

    ClusterId clusterId() {
        return state().membership().clusterId();
    }
}
