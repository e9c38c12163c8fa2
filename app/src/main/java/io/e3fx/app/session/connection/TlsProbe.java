package io.e3fx.app.session.connection;

import io.e3fx.client.tls.TlsContext;
import io.e3fx.client.tls.TlsHandshake;
import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** Performs a TLS handshake and finds the cause if it fails. Thread-safe. */
public final class TlsProbe {

    private static final String HTTP = "HTTP/";

    private final TlsHandshake handshake;
    private final Optional<TlsContext> context;
    private final InstantSource clock;

    /**
     * Creates a probe.
     *
     * @param access provides the certificates and the tunnel
     * @param limit the connect and read timeout
     */
    public TlsProbe(ConnectionSettings access, Duration limit, InstantSource clock) {
        this.handshake = TlsHandshake.of(access.optionsForAnyCluster(), limit);
        this.context = TlsContext.of(access.optionsForAnyCluster());
        this.clock = clock;
    }

    public sealed interface Outcome {
        /** The server's certificate is trusted. */
        record Trusted(String issuer) implements Outcome {}

        /** The handshake failed. */
        record Failed(ConnectionFinding finding) implements Outcome {}
    }

    /** Performs a handshake with the same settings as the client. */
    public Outcome probe(Endpoint endpoint) {

        try {
            return new Outcome.Trusted(
                    handshake.verified(endpoint).getIssuerX500Principal().getName());
        } catch (IOException failure) {
            return new Outcome.Failed(finding(endpoint, failure));
        }
    }

    public TlsHandshake handshake() {
        return handshake;
    }

    private ConnectionFinding finding(Endpoint endpoint, IOException failure) {
        String authority = endpoint.authority();
        if (failure instanceof SocketTimeoutException) {
            return speaksPlain(endpoint)
                    ? new ConnectionFinding.PlainServer(authority)
                    : new ConnectionFinding.NoResponse(authority);
        }
        String message = String.valueOf(failure.getMessage());
        if (message.contains("plaintext") || message.contains("Unsupported or unrecognized")) {
            return new ConnectionFinding.PlainServer(authority);
        }
        if (FailureText.isEmptyIssuer(failure)) {
            return new ConnectionFinding.EmptyIssuer();
        }
        if (message.contains("Received fatal alert: handshake_failure")) {
            return new ConnectionFinding.BadCertificate(new CertificateProblem.ClientRejected());
        }
        return context.flatMap(tls -> tls.clientProblem(failure, clock.instant()))
                .or(() -> CertificateProblem.of(failure))
                .<ConnectionFinding>map(ConnectionFinding.BadCertificate::new)
                .orElse(new ConnectionFinding.NoTls(message));
    }

    /** Whether the server responds to plain HTTP. Some plaintext servers hang on a TLS handshake instead of failing. */
    private boolean speaksPlain(Endpoint endpoint) {
        int millis = Math.toIntExact(handshake.timeout().toMillis());
        try (Socket plain = handshake.connect(endpoint)) {

            plain.setSoTimeout(millis);
            plain.getOutputStream().write("HEAD /version HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            byte[] response = plain.getInputStream().readNBytes(HTTP.length());
            return new String(response, StandardCharsets.US_ASCII).equals(HTTP);
        } catch (IOException _) {
            return false;
        }
    }
}
