package io.e3fx.node.api.v3;

import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.machine.CommitUnknownException;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.machine.SharedRoot;
import io.e3fx.node.v3.V3Rejection;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maps failures to gRPC statuses. The messages match etcd's, because clients identify errors by their text. */
final class Statuses {
    private static final Logger LOG = LoggerFactory.getLogger(Statuses.class);
    static final CallStatus TIMED_OUT = new CallStatus(StatusCode.UNAVAILABLE, "etcdserver: request timed out");

    /** The errors for membership changes that would cause quorum loss. */
    private static final Map<String, StatusCode> QUORUM_LOSS_ERRORS = Map.of(
            "etcdserver: re-configuration failed due to not enough started members",
            StatusCode.FAILED_PRECONDITION,
            "etcdserver: unhealthy cluster",
            StatusCode.UNAVAILABLE);

    private static final CallStatus BUSY =
            new CallStatus(StatusCode.RESOURCE_EXHAUSTED, "etcdserver: too many requests");

    private Statuses() {}

    /** Returns the status for a request that the store rejected. */
    static CallStatus of(V3Rejection rejection) {
        StatusCode code = switch (rejection) {
            case KEY_NOT_PROVIDED,
                    KEY_NOT_FOUND,
                    VALUE_PROVIDED,
                    LEASE_PROVIDED,
                    TOO_MANY_OPERATIONS,
                    DUPLICATE_KEY,
                    USER_EMPTY,
                    ROLE_EMPTY,
                    AUTH_FAILED,
                    AUTH_REVISION_OLD,
                    INVALID_AUTH_MANAGEMENT,
                    PERMISSION_NOT_GIVEN -> StatusCode.INVALID_ARGUMENT;
            case COMPACTED, FUTURE_REVISION, LEASE_TTL_TOO_LARGE -> StatusCode.OUT_OF_RANGE;
            case LEASE_NOT_FOUND -> StatusCode.NOT_FOUND;
            case LEASE_EXISTS,
                    AUTH_NOT_ENABLED,
                    ROOT_USER_MISSING,
                    ROOT_ROLE_MISSING,
                    USER_EXISTS,
                    USER_NOT_FOUND,
                    ROLE_EXISTS,
                    ROLE_NOT_FOUND,
                    ROLE_NOT_GRANTED,
                    PERMISSION_NOT_GRANTED -> StatusCode.FAILED_PRECONDITION;
            case PERMISSION_DENIED -> StatusCode.PERMISSION_DENIED;
            case INVALID_AUTH_TOKEN -> StatusCode.UNAUTHENTICATED;
            case NO_PASSWORD_USER -> StatusCode.UNKNOWN;
            case NO_SPACE -> StatusCode.RESOURCE_EXHAUSTED;
            case CORRUPT -> StatusCode.DATA_LOSS;
        };
        return new CallStatus(code, rejection.text());
    }

    /** Returns the status for a request that was not committed or whose outcome is unknown. */
    static CallStatus of(Throwable failure) {
        Throwable cause = failure instanceof CompletionException wrapped && wrapped.getCause() != null
                ? wrapped.getCause()
                : failure;
        String message = String.valueOf(cause.getMessage());
        StatusCode quorumLoss = QUORUM_LOSS_ERRORS.get(message);
        if (cause instanceof NotCommittedException && quorumLoss != null) {
            return new CallStatus(quorumLoss, message);
        }
        switch (cause) {
            case NotCommittedException _
            when message.startsWith(NotCommittedException.TOO_LARGE) -> {
                return new CallStatus(StatusCode.INVALID_ARGUMENT, message);
            }
            case NotCommittedException _
            when message.equals(BUSY.message()) -> {
                return BUSY;
            }
            case NotCommittedException e -> LOG.debug("not committed: {}", e.getMessage());
            case SharedRoot.PartialChangeException _ -> {
                return new CallStatus(StatusCode.UNKNOWN, message);
            }
            case RejectedExecutionException _ -> {
                return BUSY;
            }
            case CommitUnknownException e -> LOG.debug("outcome unknown: {}", e.getMessage());
            default -> LOG.warn("unexpected error while handling a request", cause);
        }
        return TIMED_OUT;
    }
}
