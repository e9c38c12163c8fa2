package io.e3fx.client;

import io.e3fx.client.transport.FailureCause;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Ranks the failures at several members, most telling first. Silence says the least, because a cluster works while a
 * member is down.
 */
public enum FailureRank {
    /** A member has rejected the request or the password. The others would too, so they are not tried. */
    REJECTED,
    NO_QUORUM,
    OTHER_CLUSTER,
    /** One side has rejected the other's certificate. */
    CERTIFICATE,
    /** The server speaks another protocol. */
    PROTOCOL,
    /** The address does not lead to the wanted member. */
    ROUTING,
    /** The member runs, but cannot serve the request. */
    SERVER_ERROR,
    /** The TLS handshake has failed for no known reason. */
    HANDSHAKE,
    /** There was no response, perhaps for lack of a port in the URL or of a permission on this computer. */
    LOCAL_SETTING,
    NO_RESPONSE;

    /** Sorts failures, most telling first. Those of equal rank keep their order. */
    public static <T> List<T> sorted(Collection<T> failures, Function<T, FailureRank> rank) {
        return failures.stream().sorted(Comparator.comparing(rank)).toList();
    }

    public static FailureRank of(EtcdException failure) {
        return switch (failure) {
            case RejectedException _ -> REJECTED;
            case UnavailableException unavailable -> of(unavailable.mostTelling());
            case OutcomeUnknownException unknown -> of(unknown.attempt());
            case UnexpectedReplyException _ -> PROTOCOL;
            case ClientException _ ->
                switch (failure.reason()) {
                    case NO_QUORUM -> NO_QUORUM;
                    case OTHER_CLUSTER, ROLLED_BACK -> OTHER_CLUSTER;
                    case UNREACHABLE, OUTCOME_UNKNOWN -> NO_RESPONSE;
                    default -> REJECTED;
                };
        };
    }

    public static FailureRank of(Attempt attempt) {
        if (attempt.certificate().isPresent()) {
            return CERTIFICATE;
        }
        return switch (attempt.cause()) {
            case EMPTY_ISSUER -> CERTIFICATE;
            case NO_HTTP2 -> PROTOCOL;
            case PER_REQUEST_PROXY, OTHER_MEMBER -> ROUTING;
            case LEARNER -> SERVER_ERROR;
            case NO_ROUTE_ON_MAC -> LOCAL_SETTING;
            default -> ofKind(attempt);
        };
    }

    private static FailureRank ofKind(Attempt attempt) {
        return switch (attempt.kind()) {
            case NO_QUORUM -> NO_QUORUM;
            case OTHER_CLUSTER -> OTHER_CLUSTER;
            case NOT_TRUSTED -> HANDSHAKE;
            case FAULT -> namesReason(attempt.cause()) ? SERVER_ERROR : NO_RESPONSE;
            case NOT_CONNECTED, TIMED_OUT, BROKEN -> attempt.mayLackPort() ? LOCAL_SETTING : NO_RESPONSE;
        };
    }

    /** An expired deadline, or a proxy's error, says no more than that the member has not responded. */
    private static boolean namesReason(FailureCause cause) {
        return switch (cause) {
            case DEADLINE_EXCEEDED, CONTEXT_CANCELLED, SERVER_FAULT, OTHER -> false;
            default -> true;
        };
    }
}
