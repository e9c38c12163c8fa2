package io.e3fx.client;

import io.e3fx.client.EtcdException.Reason;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * An error response. Immutable.
 *
 * @param httpStatus for gRPC, the status that the JSON gateway would return
 * @param errorCode the number in the response, if it has one; only the v2 adapter interprets it
 * @param message the fixed text, such as {@code Key not found}
 * @param cause the subject, such as the key or {@code [given != actual]}
 * @param etcdIndex the member's revision at the time; 0 for a malformed request
 */
public record EtcdError(
        Reason reason,
        int httpStatus,
        OptionalInt errorCode,
        String message,
        Optional<String> cause,
        OptionalLong etcdIndex) {
    /** Part of etcd's v3 error for a wrong user name or password. */
    public static final String AUTHENTICATION_FAILED = "authentication failed";

    public static final EtcdError READ_ONLY = of(Reason.READ_ONLY, 403, "the connection is read-only");

    public static EtcdError of(Reason reason, int httpStatus, String message) {
        return new EtcdError(reason, httpStatus, OptionalInt.empty(), message, Optional.empty(), OptionalLong.empty());
    }

    public boolean is(Reason expected) {
        return reason == expected;
    }

    public boolean is(int code) {
        return errorCode.equals(OptionalInt.of(code));
    }

    /** Whether a v3 request failed because it had no user or because the login was rejected. */
    public boolean needsLogin() {
        return message.contains(AUTHENTICATION_FAILED) || message.contains("user name is empty");
    }

    /**
     * Formats the error as etcdctl does: {@code 100: Key not found (/foo) [7]}. Returns only the message if there is no
     * error code.
     */
    @Override
    public String toString() {
        return errorCode.isEmpty()
                ? message
                : errorCode.getAsInt() + ": " + message + " (" + cause.orElse("") + ") [" + etcdIndex.orElse(0) + "]";
    }
}
