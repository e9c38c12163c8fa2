package io.e3fx.node.api.http;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The gRPC status codes, each with the HTTP status that etcd's gateway maps it to. */
public enum StatusCode {
    OK(0, 200),
    CANCELLED(1, 500),
    UNKNOWN(2, 500),
    INVALID_ARGUMENT(3, 400),
    DEADLINE_EXCEEDED(4, 504),
    NOT_FOUND(5, 404),
    PERMISSION_DENIED(7, 403),
    RESOURCE_EXHAUSTED(8, 429),
    FAILED_PRECONDITION(9, 400),
    OUT_OF_RANGE(11, 400),
    UNIMPLEMENTED(12, 501),
    INTERNAL(13, 500),
    UNAVAILABLE(14, 503),
    DATA_LOSS(15, 500),
    UNAUTHENTICATED(16, 401);

    private final int number;
    private final int httpStatus;

    StatusCode(int number, int httpStatus) {
        this.number = number;
        this.httpStatus = httpStatus;
    }

    /** The number on the wire. */
    public int number() {
        return number;
    }

    /** Returns the name used in Go, such as {@code PermissionDenied}. */
    public String goName() {
        return switch (this) {
            case OK -> "OK";
            case CANCELLED -> "Canceled";
            default ->
                Arrays.stream(name().split("_", -1))
                        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining());
        };
    }

    public int httpStatus() {
        return httpStatus;
    }
}
