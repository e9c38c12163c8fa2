package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.api.http.SetupGate;
import io.e3fx.node.machine.CommitUnknownException;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.StoreError;
import io.e3fx.node.v2.V2ErrorCode;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Responds to a request that failed to reach consensus. The response is the same whether or not the write may still be
 * applied.
 */
final class ConsensusFailure {
    private static final Logger LOG = LoggerFactory.getLogger(ConsensusFailure.class);
    private static final StoreError TIMED_OUT =
            new StoreError(V2ErrorCode.RAFT_INTERNAL, Bytes.of("etcdserver: request timed out"), 0);

    private ConsensusFailure() {}

    /** Logs the failure and responds with v2 error code 300 (Raft internal error), in the format of the keys API. */
    static void respond(ServerExchange exchange, Throwable failure) {
        log(failure);
        ErrorResponse.send(exchange, TIMED_OUT);
    }

    /** Rejects a request during the cluster's setup, with the error code on which clients retry. */
    static void respondNotReady(ServerExchange exchange) {
        ErrorResponse.send(exchange, new StoreError(V2ErrorCode.RAFT_INTERNAL, Bytes.of(SetupGate.NOT_READY), 0));
    }

    /** Logs the failure and responds with a generic HTTP 500. Used for requests outside the keys API. */
    static void respondMessage(ServerExchange exchange, Throwable failure) {
        log(failure);
        exchange.respondMessage(500, "Internal Server Error");
    }

    private static void log(Throwable failure) {
        Throwable cause = failure instanceof CompletionException wrapped && wrapped.getCause() != null
                ? wrapped.getCause()
                : failure;
        switch (cause) {
            case NotCommittedException e -> LOG.debug("not committed: {}", e.getMessage());
            case CommitUnknownException e -> LOG.debug("outcome unknown: {}", e.getMessage());
            default -> LOG.warn("unexpected error while handling a request", cause);
        }
    }
}
