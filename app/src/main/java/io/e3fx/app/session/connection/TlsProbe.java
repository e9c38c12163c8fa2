package io.e3fx.app.session.connection;

import io.e3fx.client.tls.TlsHandshake;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Performs a TLS handshake and, if it fails, inspects the server's certificate to find the cause. Thread-safe. */
public final class TlsProbe {

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    private static final String HTTP = "HTTP/";

    private final TlsHandshake handshake;
    private final InstantSource clock;

    /**
     * Creates a probe.
     *
     * @param access provides the certificates and the tunnel
     * @param limit the connect and read timeout
     */
    public TlsProbe(ConnectionSettings access, Duration limit, InstantSource clock) {
        this.handshake = TlsHandshake.of(access.optionsForAnyCluster(), limit);
        this.clock = clock;
    }

    public sealed interface Outcome {
        /** The server's certificate is trusted. */
        record Trusted(String issuer, Instant notAfter) implements Outcome {}

        /** The handshake failed. */
        record Failed(ConnectionFinding finding) implements Outcome {}
    }

    /** Performs a handshake with the same settings as the client. */
    public Outcome probe(Endpoint endpoint) {
        String host = TlsHandshake.host(endpoint);
        try {
            X509Certificate certificate = handshake.verified(endpoint);
            return new Outcome.Trusted(
                    issuer(certificate), certificate.getNotAfter().toInstant());
        } catch (IOException | GeneralSecurityException failure) {
            return new Outcome.Failed(finding(endpoint, host, failure));
        }
    }

    public TlsHandshake handshake() {
        return handshake;
    }

    private ConnectionFinding finding(Endpoint endpoint, String host, Exception failure) {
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
        if (FailureText.isClientCertificateRejected(failure)
                || message.contains("Received fatal alert: handshake_failure")) {
            return new ConnectionFinding.ClientCertificate();
        }
        try {
            return finding(host, handshake.unverified(endpoint), message);
        } catch (IOException _) {
            return new ConnectionFinding.NoTls(message);
        }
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

    private ConnectionFinding finding(String host, X509Certificate certificate, String message) {
        Instant now = clock.instant();
        Instant notBefore = certificate.getNotBefore().toInstant();
        Instant notAfter = certificate.getNotAfter().toInstant();
        if (now.isBefore(notBefore) || now.isAfter(notAfter)) {
            return new ConnectionFinding.Expired(issuer(certificate), notBefore, notAfter);
        }
        if (message.contains("PKIX path")) {
            return new ConnectionFinding.Untrusted(issuer(certificate));
        }
        boolean isName = message.contains("No subject alternative")
                || message.contains("No name matching")
                || message.contains("doesn't match");
        return isName
                ? new ConnectionFinding.HostnameMismatch(host, names(certificate))
                : new ConnectionFinding.NoTls(message);
    }

    private static String issuer(X509Certificate certificate) {
        return certificate.getIssuerX500Principal().getName();
    }

    private static List<String> names(X509Certificate certificate) {
        List<String> names = new ArrayList<>();
        try {
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            if (alternatives != null) {
                for (List<?> name : alternatives) {
                    if (name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS)) {
                        names.add(String.valueOf(name.get(1)));
                    }
                }
            }
        } catch (CertificateParsingException _) {
            // Fall back to the subject.
        }
        return names.isEmpty() ? List.of(certificate.getSubjectX500Principal().getName()) : List.copyOf(names);
    }
}
