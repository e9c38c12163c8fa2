package io.e3fx.client.transport;

import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Why a certificate made a TLS handshake fail. Immutable. */
public sealed interface CertificateProblem {

    enum Role {
        SERVER,
        CLIENT,
        PEER,
        CA
    }

    /**
     * A certificate is outside its validity period.
     *
     * @param limit when it expired, or else when it becomes valid
     */
    record NotValid(Role role, String subject, boolean hasExpired, Instant limit) implements CertificateProblem {}

    /** The server certificate was issued for other host names. */
    record WrongName(String host, List<String> names) implements CertificateProblem {}

    /** The server certificate is not signed by a trusted CA. */
    record Untrusted(String issuer) implements CertificateProblem {}

    /** The server requires a client certificate, or has rejected one that is within its validity period. */
    record ClientRejected() implements CertificateProblem {}

    /** Describes the problem in English. */
    default String text() {
        return switch (this) {
            case NotValid(Role role, String subject, boolean hasExpired, Instant limit) ->
                "the %s certificate (%s) %s %s"
                        .formatted(
                                role == Role.CA ? "CA" : role.name().toLowerCase(Locale.ROOT),
                                subject,
                                hasExpired ? "expired on" : "is not yet valid: it starts on",
                                limit);
            case WrongName(String host, List<String> names) ->
                "the server certificate was issued for " + String.join(", ", names) + ", not for " + host;
            case Untrusted(String issuer) ->
                "the server certificate is not signed by a trusted CA: its issuer is " + issuer;
            case ClientRejected() -> "the server requires a valid client certificate";
        };
    }

    /** Finds the problem among the causes of a failure. */
    static Optional<CertificateProblem> of(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof Failure known) {
                return Optional.of(known.problem);
            }
            // The alert's name is not enough, because Java uses the same names for alerts that it raises itself.
            if (String.valueOf(cause.getMessage()).matches(".*Received fatal alert: (\\w*certificate|unknown_ca).*")) {
                return Optional.of(new ClientRejected());
            }
        }
        return Optional.empty();
    }

    /** Carries a problem through the JDK and Jetty, as the cause of their exceptions. */
    final class Failure extends CertificateException {
        private final transient CertificateProblem problem;

        public Failure(CertificateProblem problem, Throwable cause) {
            super(problem.text(), cause);
            this.problem = problem;
        }
    }
}
