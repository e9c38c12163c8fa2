package io.e3fx.launcher.client;

import java.net.http.HttpConnectTimeoutException;
import java.util.OptionalInt;
import javax.net.ssl.SSLException;

/**
 * A failed attempt. Immutable.
 *
 * @param endpoint the endpoint
 * @param kind how far it came
 * @param problem the failure, such as {@code connection refused}
 * @param httpStatus the status of the answer if there was one: the member could not serve
 */
public record Attempt(Endpoint endpoint, Kind kind, String problem, OptionalInt httpStatus) {

    /** How far an attempt came. */
    public enum Kind {
        /** No connection came about: refused, or no such host. */
        NOT_CONNECTED,
        /** A connection, but not over TLS: one side does not accept the other's certificate, or there is no TLS. */
        NOT_TRUSTED,
        /** No connection, or no answer, within the client's limits. */
        TIMED_OUT,
        /** The connection ended before the answer was whole, or the answer was not the API's. */
        BROKEN,
        /** The member answered that it could not serve. */
        FAULT,
        /** The member answered that the cluster can not decide: no majority of it is in touch. */
        NO_QUORUM,
        /** A member of another cluster answered. */
        OTHER_CLUSTER
    }

    /** An attempt that ended with this failure. */
    public static Attempt of(Endpoint endpoint, Throwable failure) {
        OptionalInt status =
                failure instanceof ServerFaultException fault ? OptionalInt.of(fault.status()) : OptionalInt.empty();
        return new Attempt(endpoint, kind(failure), FailureText.of(failure), status);
    }

    private static Kind kind(Throwable failure) {
        return switch (failure) {
            case ServerFaultException fault -> fault.lacksQuorum() ? Kind.NO_QUORUM : Kind.FAULT;
            case OtherClusterException _ -> Kind.OTHER_CLUSTER;
            case NoAnswerException _ -> Kind.TIMED_OUT;
            case NotSentException e ->
                switch (e.getCause()) {
                    case HttpConnectTimeoutException _ -> Kind.TIMED_OUT;
                    case SSLException _ -> Kind.NOT_TRUSTED;
                    case ServerFaultException fault -> kind(fault);
                    case OtherClusterException other -> kind(other);
                    case NoAnswerException silent -> kind(silent);
                    case null, default -> Kind.NOT_CONNECTED;
                };
            default -> Kind.BROKEN;
        };
    }

    @Override
    public String toString() {
        return endpoint + ": " + problem;
    }
}
