package io.e3fx.client;

import io.e3fx.client.transport.FailureCause;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The failure of a request. Every layer, from the transport to the view-model, uses this type.
 *
 * <p>Two failures are equal if they have the same reason and details. So when a poll fails again in the same way, its
 * result counts as unchanged.
 */
@SuppressWarnings("ThrowableEqualsHashCode")
public abstract sealed class EtcdException extends Exception
        permits RejectedException,
                UnavailableException,
                OutcomeUnknownException,
                UnexpectedReplyException,
                ClientException {
    /**
     * Why a request failed. The request changed nothing, unless the reason is {@link #OUTCOME_UNKNOWN} or {@link
     * #NO_SPACE}.
     */
    public enum Reason {
        NOT_FOUND,
        /** The revision is no longer available, or a watch cannot resume from it. */
        COMPACTED,
        /** A permission is missing, or the login has failed. */
        PERMISSION_DENIED,
        /** The client did not send a write, because the connection is read-only. */
        READ_ONLY,
        LEASE_NOT_FOUND,
        /**
         * The quota is exceeded. etcd returns this error even for the transaction that crossed the quota, although that
         * transaction is applied.
         */
        NO_SPACE,
        /** Any other error of the API. */
        REJECTED,
        UNREACHABLE,
        NO_QUORUM,
        /** The endpoint now belongs to a different cluster. */
        OTHER_CLUSTER,
        /** The cluster is at an earlier revision than before, as after a restore. */
        ROLLED_BACK,
        /** The server does not offer the requested etcd API. */
        NOT_ETCD,
        OUTCOME_UNKNOWN,
        /** A read has exceeded the size limits that the caller set. */
        TOO_LARGE,
        /** A bug in this program. */
        INTERNAL
    }

    private final Reason reason;

    EtcdException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    EtcdException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public final Reason reason() {
        return reason;
    }

    public final boolean is(Reason expected) {
        return reason == expected;
    }

    /** Whether the request has failed for this cause, at any of the endpoints that were tried. */
    public final boolean is(FailureCause expected) {
        return switch (this) {
            case RejectedException rejected -> rejected.error().failureCause() == expected;
            case UnavailableException unavailable ->
                unavailable.attempts().stream().anyMatch(attempt -> attempt.cause() == expected);
            case OutcomeUnknownException unknown -> unknown.attempt().cause() == expected;
            case ClientException own -> own.failureCause() == expected;
            case UnexpectedReplyException reply -> reply.failureCause() == expected;
        };
    }

    /** The technical description: endpoints and their responses. */
    public final String details() {
        return String.valueOf(getMessage());
    }

    /** Whether the cluster requires a user, or has rejected the password. */
    public final boolean needsLogin() {
        return this instanceof RejectedException rejected && rejected.error().needsLogin();
    }

    /** Whether a missing or wrong password may have caused this failure. */
    public final boolean mayNeedLogin() {
        return this instanceof RejectedException rejected && rejected.error().mayNeedLogin();
    }

    /** Whether a learner has rejected the request, as it does with all but status requests and serializable reads. */
    public final boolean isFromLearner() {
        return is(FailureCause.LEARNER);
    }

    /** Whether the same request may soon succeed. */
    public final boolean isTransient() {
        return is(Reason.UNREACHABLE) || is(Reason.NO_QUORUM);
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof EtcdException failure
                && failure.is(reason)
                && failure.details().equals(details());
    }

    @Override
    public final int hashCode() {
        return Objects.hash(reason, details());
    }
}
