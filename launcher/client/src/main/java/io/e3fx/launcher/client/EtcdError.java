package io.e3fx.launcher.client;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * An error returned by a member. Immutable.
 *
 * @param errorCode a v2 error code, see {@link ErrorCode}; absent for member and auth errors, which have only a message
 * @param message the error's fixed text, such as {@code Key not found}
 * @param cause the details, such as the key or {@code [given != actual]}
 * @param etcdIndex the cluster's index at the time of the error; 0 for malformed requests
 */
public record EtcdError(
        int httpStatus, OptionalInt errorCode, String message, Optional<String> cause, OptionalLong etcdIndex) {

    /** Part of etcd's v3 error for a wrong user name or password. */
    public static final String AUTHENTICATION_FAILED = "authentication failed";

    /** The v2 API's error with status 401; a response to HEAD has no body that would contain it. */
    public static final EtcdError V2_UNAUTHORIZED = new EtcdError(
            401,
            OptionalInt.of(ErrorCode.UNAUTHORIZED),
            "The request requires user authentication",
            Optional.of("Insufficient credentials"),
            OptionalLong.empty());

    /** A write that the client itself rejects. */
    public static final EtcdError READ_ONLY = new EtcdError(
            403,
            OptionalInt.of(ErrorCode.READ_ONLY),
            "the connection is read-only",
            Optional.empty(),
            OptionalLong.empty());

    /** Whether the error has the given code. */
    public boolean is(int code) {
        return errorCode.isPresent() && errorCode.getAsInt() == code;
    }

    /** Whether a v3 request named a lease that has expired, was revoked or never existed. */
    public boolean isLeaseNotFound() {
        return message.endsWith("lease not found");
    }

    /** Whether the v3 quota is exceeded. etcd applies the transaction that exceeds it, and returns this error anyway. */
    public boolean isNoSpace() {
        return message.contains("database space exceeded");
    }

    /** Whether a v3 request had no user, or one whose login was rejected. */
    public boolean needsLogin() {
        return message.contains(AUTHENTICATION_FAILED) || message.contains("user name is empty");
    }

    /** Whether it is the v2 API's error for both a wrong password and a missing permission. */
    public boolean isV2Unauthorized() {
        return is(ErrorCode.UNAUTHORIZED) && message.equals(V2_UNAUTHORIZED.message);
    }

    /**
     * Formats the error as etcdctl does: {@code 100: Key not found (/foo) [7]}. Without a code, returns only the
     * message.
     */
    @Override
    public String toString() {
        if (errorCode.isEmpty() || is(ErrorCode.READ_ONLY)) {
            return message;
        }
        return errorCode.getAsInt() + ": " + message + " (" + cause.orElse("") + ") [" + etcdIndex.orElse(0) + "]";
    }
}
