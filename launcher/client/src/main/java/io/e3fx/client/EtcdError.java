package io.e3fx.client;

import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.transport.FailureCause;
import java.util.Optional;
import java.util.OptionalLong;

/** An error response. Its {@code toString} is the text that etcdctl prints. Immutable. */
public interface EtcdError {

    int NO_HTTP_STATUS = 0;

    static EtcdError of(Reason reason, int httpStatus, String message) {
        return of(reason, FailureCause.OTHER, httpStatus, message);
    }

    static EtcdError of(Reason reason, FailureCause cause, int httpStatus, String message) {
        return new Plain(reason, cause, httpStatus, message, Optional.empty(), OptionalLong.empty());
    }

    static EtcdError readOnly() {
        return of(Reason.READ_ONLY, 403, "the connection is read-only");
    }

    Reason reason();

    FailureCause failureCause();

    /** The HTTP status of the response. A v3 error has {@link #NO_HTTP_STATUS}; use its cause. */
    int httpStatus();

    /** The fixed text, such as {@code Key not found}. */
    String message();

    /** What the error refers to, such as the key or {@code [given != actual]}. */
    Optional<String> cause();

    /** The member's revision when the error occurred, if it is known. v2 reports 0 for a malformed request. */
    OptionalLong etcdIndex();

    default boolean is(Reason expected) {
        return reason() == expected;
    }

    /** Whether a v3 request failed because it had no user or because the login was rejected. */
    default boolean needsLogin() {
        return failureCause() == FailureCause.WRONG_PASSWORD
                || failureCause() == FailureCause.PASSWORDLESS_USER
                || failureCause() == FailureCause.NO_USER;
    }

    /** Whether a missing or wrong password may have caused this error. */
    default boolean mayNeedLogin() {
        return needsLogin();
    }

    /** An error without a v2 error code. */
    record Plain(
            Reason reason,
            FailureCause failureCause,
            int httpStatus,
            String message,
            Optional<String> cause,
            OptionalLong etcdIndex)
            implements EtcdError {
        @Override
        public String toString() {
            return message;
        }
    }
}
