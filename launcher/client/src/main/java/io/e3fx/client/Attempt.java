package io.e3fx.client;

import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.NoResponseException;
import io.e3fx.client.transport.NotSentException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.OptionalInt;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * A failed attempt to send a request to one endpoint. Immutable.
 *
 * @param problem a description, such as {@code connection refused}
 * @param httpStatus the status of the server error, if the member returned one; {@link EtcdError#NO_HTTP_STATUS} for gRPC
 * @param certificate what is wrong with a certificate, if that explains the failure
 */
public record Attempt(
        Endpoint endpoint,
        Kind kind,
        FailureCause cause,
        String problem,
        OptionalInt httpStatus,
        Optional<CertificateProblem> certificate) {

    public enum Kind {
        /** The connection was refused, or the host is unknown. */
        NOT_CONNECTED,
        /** The TLS handshake failed: a certificate was rejected, or the server does not use TLS. */
        NOT_TRUSTED,
        /** Connecting or waiting for the response timed out. */
        TIMED_OUT,
        /** The response was truncated or malformed. */
        BROKEN,
        /** The member returned a server error. */
        FAULT,
        /** The member reported that the cluster has no quorum. */
        NO_QUORUM,
        /** A member of another cluster responded. */
        OTHER_CLUSTER
    }

    public Attempt(Endpoint endpoint, Kind kind, FailureCause cause, String problem, OptionalInt httpStatus) {
        this(endpoint, kind, cause, problem, httpStatus, Optional.empty());
    }

    /** Classifies a failure at an endpoint. */
    public static Attempt of(Endpoint endpoint, Throwable failure) {
        OptionalInt status =
                failure instanceof ServerFaultException fault ? OptionalInt.of(fault.status()) : OptionalInt.empty();
        return new Attempt(
                endpoint,
                kind(failure),
                FailureText.causeOf(failure),
                FailureText.of(failure),
                status,
                CertificateProblem.of(failure));
    }

    private static Kind kind(Throwable failure) {
        return switch (failure) {
            case ServerFaultException fault -> fault.lacksQuorum() ? Kind.NO_QUORUM : Kind.FAULT;
            case OtherClusterException _ -> Kind.OTHER_CLUSTER;
            case NoResponseException _ -> Kind.TIMED_OUT;
            case SSLHandshakeException _ -> Kind.NOT_TRUSTED;
            case NotSentException e ->
                switch (e.getCause()) {
                    case SocketTimeoutException _ -> Kind.TIMED_OUT;
                    case SSLException _ -> Kind.NOT_TRUSTED;
                    case ProtocolException _ -> Kind.BROKEN;
                    case ServerFaultException fault -> kind(fault);
                    case OtherClusterException other -> kind(other);
                    case NoResponseException silent -> kind(silent);
                    case null, default -> Kind.NOT_CONNECTED;
                };
            default -> Kind.BROKEN;
        };
    }

    /** Whether the scheme's default port has refused the connection, so that the user may have forgotten etcd's. */
    public boolean mayLackPort() {
        return cause == FailureCause.CONNECTION_REFUSED && !endpoint.hasPort();
    }

    /** Returns a hint to append to the problem; empty unless the URL {@link #mayLackPort}. */
    public String portHint() {
        return mayLackPort() ? " (port " + endpoint.port() + " was tried; etcd usually listens on 2379)" : "";
    }

    @Override
    public String toString() {
        return endpoint + ": " + problem + portHint();
    }
}
