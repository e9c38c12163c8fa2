package io.e3fx.client.v3.rpc;

import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.ServerFaultException;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.transport.Endpoint;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Converts gRPC statuses to client exceptions. Stateless. */
public final class GrpcErrors {

    /** Error messages that indicate a missing quorum. */
    private static final Set<String> WITHOUT_QUORUM =
            Set.of("no leader", "leader changed", "request timed out", "unhealthy cluster");

    private GrpcErrors() {}

    /**
     * Converts an error status to an exception.
     *
     * @return the exception to throw to the client's caller
     * @throws ServerFaultException if another endpoint might succeed
     */
    static EtcdException of(Endpoint endpoint, V3Method<?> rpc, GrpcException rejection) throws ServerFaultException {
        EtcdError error = EtcdError.of(reason(rejection), httpStatus(rejection.status()), rejection.text());
        return switch (rejection.status()) {
            case GrpcException.UNAVAILABLE, GrpcException.DEADLINE_EXCEEDED -> {
                if (rpc.isRead()) {
                    throw new ServerFaultException(error, rejection.text());
                }
                yield new OutcomeUnknownException(endpoint, error);
            }
            // These statuses do not prove that a transaction was rejected; it may already have been proposed to Raft.
            case GrpcException.CANCELLED, GrpcException.UNKNOWN, GrpcException.INTERNAL ->
                rpc.equals(V3Method.TXN) && !error.is(Reason.PERMISSION_DENIED)
                        ? new OutcomeUnknownException(endpoint, error)
                        : new RejectedException(error, endpoint);
            case GrpcException.UNIMPLEMENTED ->
                new UnexpectedReplyException(endpoint, error.httpStatus(), rejection.text());
            default -> new RejectedException(error, endpoint);
        };
    }

    /** Creates the rejection for a missing key or directory. */
    public static RejectedException notFound(String subject, long revision, Endpoint endpoint) {
        return rejected(Reason.NOT_FOUND, "Key not found", subject, revision, endpoint);
    }

    /** Creates a rejection for a request that the client itself finds invalid. */
    public static RejectedException rejectedWithMessage(String message, Endpoint endpoint) {
        int status = httpStatus(GrpcException.INVALID_ARGUMENT);
        return new RejectedException(EtcdError.of(Reason.REJECTED, status, message), endpoint);
    }

    /** Creates a rejection for a failed precondition that has no gRPC status of its own. */
    public static RejectedException rejected(
            Reason reason, String message, String subject, long revision, Endpoint endpoint) {
        EtcdError error = new EtcdError.Plain(
                reason,
                httpStatus(GrpcException.FAILED_PRECONDITION),
                message,
                Optional.of(subject),
                OptionalLong.of(revision));
        return new RejectedException(error, endpoint);
    }

    private static Reason reason(GrpcException rejection) {
        String text = rejection.text();
        if (WITHOUT_QUORUM.stream().anyMatch(text::contains)) {
            return Reason.NO_QUORUM;
        }
        if (text.contains("has been compacted")) {
            return Reason.COMPACTED;
        }
        if (text.endsWith("lease not found")) {
            return Reason.LEASE_NOT_FOUND;
        }
        if (text.contains("database space exceeded")) {
            return Reason.NO_SPACE;
        }
        boolean isUnauthorized = rejection.status() == GrpcException.PERMISSION_DENIED
                || rejection.status() == GrpcException.UNAUTHENTICATED
                || text.contains("permission denied")
                || text.contains("user name is empty")
                || text.contains(EtcdError.AUTHENTICATION_FAILED);
        return isUnauthorized ? Reason.PERMISSION_DENIED : Reason.REJECTED;
    }

    /** Maps a gRPC status to the HTTP status that the JSON gateway would return. */
    private static int httpStatus(int status) {
        return switch (status) {
            case GrpcException.INVALID_ARGUMENT, GrpcException.FAILED_PRECONDITION, GrpcException.OUT_OF_RANGE -> 400;
            case GrpcException.UNAUTHENTICATED -> 401;
            case GrpcException.PERMISSION_DENIED -> 403;
            case GrpcException.NOT_FOUND -> 404;
            case GrpcException.RESOURCE_EXHAUSTED -> 429;
            case GrpcException.UNIMPLEMENTED -> 501;
            case GrpcException.UNAVAILABLE -> 503;
            case GrpcException.DEADLINE_EXCEEDED -> 504;
            default -> 500;
        };
    }
}
