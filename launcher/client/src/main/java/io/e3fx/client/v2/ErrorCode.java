package io.e3fx.client.v2;

import io.e3fx.client.EtcdError;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Response;
import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/** The v2 API error codes that callers need to distinguish. */
public final class ErrorCode {
    public static final int KEY_NOT_FOUND = 100;
    public static final int COMPARE_FAILED = 101;
    public static final int NOT_A_FILE = 102;
    public static final int NOT_A_DIRECTORY = 104;
    public static final int KEY_EXISTS = 105;
    public static final int ROOT_READ_ONLY = 107;
    public static final int DIRECTORY_NOT_EMPTY = 108;
    public static final int UNAUTHORIZED = 110;
    public static final int RAFT_INTERNAL = 300;

    /** The requested waitIndex is older than the retained history, so the caller must reload. */
    public static final int EVENT_INDEX_CLEARED = 401;

    private static final int HTTP_UNAUTHORIZED = 401;

    private ErrorCode() {}

    /** Returns the code of an error, or 0 if it has none. */
    public static int of(EtcdError error) {
        return error instanceof V2Error coded ? coded.code() : 0;
    }

    /** The error for both a wrong password and a missing permission. */
    public static EtcdError unauthorized() {
        return new V2Error(
                HTTP_UNAUTHORIZED,
                UNAUTHORIZED,
                "The request requires user authentication",
                Optional.of("Insufficient credentials"),
                OptionalLong.empty());
    }

    static Optional<EtcdError> decode(Request request, Response response) throws IOException {
        // A response to HEAD has no body, so derive the error from the status.
        return request.method() == Request.Method.HEAD && response.status() == HTTP_UNAUTHORIZED
                ? Optional.of(unauthorized())
                : response.error(ErrorCode::withCode);
    }

    private static EtcdError withCode(EtcdError plain, JsonObject json) {
        return json.get("errorCode", Integer.class)
                .<EtcdError>map(code ->
                        new V2Error(plain.httpStatus(), code, plain.message(), plain.cause(), plain.etcdIndex()))
                .orElse(plain);
    }
}
