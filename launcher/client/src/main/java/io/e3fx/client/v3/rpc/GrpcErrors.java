package io.e3fx.client.v3.rpc;

import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.ServerFaultException;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.messages.WatchResponse;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Converts gRPC statuses to client exceptions. Stateless. */
public final class GrpcErrors {

    private static final Set<V3Method<?>> KEY_WRITES = Set.of(V3Method.TXN, V3Method.PUT, V3Method.DELETE_RANGE);

    private GrpcErrors() {}

    /**
     * Converts an error status to an exception.
     *
     * @return the exception to throw to the client's caller
     * @throws ServerFaultException if another endpoint might succeed
     */
    static EtcdException of(Endpoint endpoint, V3Method<?> rpc, GrpcException rejection) throws ServerFaultException {
        FailureCause cause = cause(rejection);
        int status = originalStatus(rejection);
        EtcdError error = EtcdError.of(reason(rejection), cause, EtcdError.NO_HTTP_STATUS, rejection.text());
        boolean mayFailOver = rpc.isRead() && status == GrpcException.UNAVAILABLE;
        if (cause.outcome() == FailureCause.Outcome.REJECTED && !mayFailOver) {
            return new RejectedException(error, endpoint);
        }
        return switch (status) {
            case GrpcException.UNAVAILABLE, GrpcException.DEADLINE_EXCEEDED -> {
                if (rpc.isRead()) {
                    throw new ServerFaultException(error, rejection.text());
                }
                yield new OutcomeUnknownException(endpoint, error);
            }
            // These statuses do not prove that a write was rejected; it may already have been proposed to Raft.
            case GrpcException.CANCELLED, GrpcException.UNKNOWN, GrpcException.INTERNAL ->
                KEY_WRITES.contains(rpc)
                        ? new OutcomeUnknownException(endpoint, error)
                        : new RejectedException(error, endpoint);
            case GrpcException.UNIMPLEMENTED -> UnexpectedReplyException.unimplemented(endpoint, rejection.text());
            default -> new RejectedException(error, endpoint);
        };
    }

    /** Restores the status of an unavailable member, which {@code etcd grpc-proxy} replaces with UNKNOWN. */
    private static int originalStatus(GrpcException rejection) {
        if (rejection.status() != GrpcException.UNKNOWN) {
            return rejection.status();
        }
        return switch (rejection.failureCause()) {
            case NO_LEADER, LEADER_CHANGED, SERVER_TIMEOUT, SERVER_STOPPED -> GrpcException.UNAVAILABLE;
            default -> GrpcException.UNKNOWN;
        };
    }

    /** Creates the rejection for a missing key or directory. */
    public static RejectedException notFound(String subject, long revision, Endpoint endpoint) {
        return rejected(Reason.NOT_FOUND, "Key not found", subject, revision, endpoint);
    }

    /** Creates a rejection for a request that the client itself finds invalid. */
    public static RejectedException rejectedWithMessage(String message, Endpoint endpoint) {
        return new RejectedException(EtcdError.of(Reason.REJECTED, EtcdError.NO_HTTP_STATUS, message), endpoint);
    }

    /** Creates a rejection for a failed precondition that has no gRPC status of its own. */
    public static RejectedException rejected(
            Reason reason, String message, String subject, long revision, Endpoint endpoint) {
        FailureCause cause = switch (reason) {
            case NOT_FOUND -> FailureCause.KEY_NOT_FOUND;
            case COMPACTED -> FailureCause.COMPACTED;
            case PERMISSION_DENIED -> FailureCause.PERMISSION_DENIED;
            default -> FailureCause.OTHER;
        };
        return rejected(reason, cause, message, subject, revision, endpoint);
    }

    /** Creates the rejection for a watch that the member has cancelled. */
    public static RejectedException cancelled(WatchResponse response, String subject, Endpoint endpoint) {
        long revision = response.getHeader().getRevision();
        if (response.getCompactRevision() > 0) {
            return rejected(Reason.COMPACTED, "The history was compacted", subject, revision, endpoint);
        }
        String text = response.getCancelReason();
        return rejected(Reason.PERMISSION_DENIED, FailureCause.ofServerText(text), text, subject, revision, endpoint);
    }

    private static RejectedException rejected(
            Reason reason, FailureCause cause, String message, String subject, long revision, Endpoint endpoint) {
        EtcdError error = new EtcdError.Plain(
                reason, cause, EtcdError.NO_HTTP_STATUS, message, Optional.of(subject), OptionalLong.of(revision));
        return new RejectedException(error, endpoint);
    }

    private static Reason reason(GrpcException rejection) {
        boolean isUnauthorized = rejection.status() == GrpcException.PERMISSION_DENIED
                || rejection.status() == GrpcException.UNAUTHENTICATED;
        return switch (rejection.failureCause()) {
            case NO_LEADER, LEADER_CHANGED, SERVER_TIMEOUT, UNHEALTHY_CLUSTER -> Reason.NO_QUORUM;
            case COMPACTED -> Reason.COMPACTED;
            case LEASE_NOT_FOUND -> Reason.LEASE_NOT_FOUND;
            case NO_SPACE -> Reason.NO_SPACE;
            case PERMISSION_DENIED, NO_USER, WRONG_PASSWORD, PASSWORDLESS_USER -> Reason.PERMISSION_DENIED;
            default -> isUnauthorized ? Reason.PERMISSION_DENIED : Reason.REJECTED;
        };
    }

    /** Uses the status only for a message that has no known cause. */
    private static FailureCause cause(GrpcException rejection) {
        if (!rejection.is(FailureCause.OTHER)) {
            return rejection.failureCause();
        }
        return switch (rejection.status()) {
            case GrpcException.INVALID_ARGUMENT,
                    GrpcException.FAILED_PRECONDITION,
                    GrpcException.OUT_OF_RANGE,
                    GrpcException.UNAUTHENTICATED,
                    GrpcException.PERMISSION_DENIED,
                    GrpcException.NOT_FOUND -> FailureCause.OTHER;
            default -> FailureCause.SERVER_FAULT;
        };
    }
}
