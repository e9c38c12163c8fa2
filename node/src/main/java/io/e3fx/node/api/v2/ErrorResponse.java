package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.v2.StoreError;
import io.e3fx.node.v2.V2ErrorCode;

/** Sends v2 error responses. */
final class ErrorResponse {
    private ErrorResponse() {}

    /** Sends the error, and repeats its index in a header. */
    static void send(ServerExchange exchange, StoreError error) {
        V2Headers.addEtcdIndex(exchange, error.etcdIndex());
        exchange.respond(
                status(error.code()), ContentType.JSON, KeyJson.error(error).toBuffer());
    }

    private static int status(V2ErrorCode code) {
        return switch (code) {
            case KEY_NOT_FOUND -> 404;
            case COMPARE_FAILED, KEY_ALREADY_EXISTS -> 412;
            case NOT_A_FILE, DIRECTORY_NOT_EMPTY -> 403;
            case UNAUTHORIZED -> 401;
            case RAFT_INTERNAL -> 500;
            case NOT_A_DIRECTORY,
                    ROOT_IS_READ_ONLY,
                    PREV_VALUE_REQUIRED,
                    TTL_NOT_A_NUMBER,
                    INDEX_NOT_A_NUMBER,
                    INVALID_FIELD,
                    INVALID_FORM,
                    VALUE_ON_REFRESH,
                    TTL_REQUIRED_ON_REFRESH,
                    EVENT_INDEX_CLEARED -> 400;
        };
    }
}
