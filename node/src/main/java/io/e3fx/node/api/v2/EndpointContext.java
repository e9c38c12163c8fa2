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

/**
 * The common part of the endpoints that read and change the cluster's state.
 *
 * @param consensus takes writes and serves reads
 * @param access checks rights
 * @param clock stamps requests
 * @param limits the bounds of requests and answers
 */
record EndpointContext(Consensus consensus, AccessControl access, InstantSource clock, V2Limits limits) {
    private static final StoreError TOO_LARGE =
            new StoreError(V2ErrorCode.INVALID_FORM, Bytes.of("http: POST too large"), 0);
    private static final String MANY_BODIES = "too many concurrent large requests: try again";
    private static final StoreError NO_ROOM = new StoreError(V2ErrorCode.RAFT_INTERNAL, Bytes.of(MANY_BODIES), 0);

    /** Passes the form to {@code consumer} when it has arrived; one that is too long is error 210. */
    void readForm(ServerExchange exchange, Consumer<byte[]> consumer) {
        exchange.readBody(
                limits.form(),
                new RequestBody.Answers(
                        consumer,
                        () -> ErrorAnswer.send(exchange, TOO_LARGE),
                        () -> ErrorAnswer.send(exchange, NO_ROOM)));
    }

    /** Passes the JSON to {@code consumer} when it has arrived; one that is too long is answered 413. */
    void readJson(ServerExchange exchange, Consumer<byte[]> consumer) {
        String tooLong = "the request body is longer than " + limits.json().bytes() + " bytes";
        exchange.readBody(
                limits.json(),
                new RequestBody.Answers(
                        consumer,
                        () -> exchange.answerMessage(413, tooLong),
                        () -> exchange.answerMessage(503, MANY_BODIES)));
    }

    /** This member's own state. */
    State state() {
        return consensus.applied().state();
    }

    /** The ID of the cluster in answers. */
    ClusterId clusterId() {
        return state().membership().clusterId();
    }
}
