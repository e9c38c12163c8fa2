package io.e3fx.app.session.connection;

import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.tls.Validity;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.Tunnel;
import java.io.IOException;
import java.net.InetSocketAddress;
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
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Performs a TLS handshake and, if it fails, inspects the server's certificate to find the cause. Thread-safe. */
public final class TlsProbe {

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    private static final String HTTP = "HTTP/";

    /** How long to wait for a rejection. A server sends it right after the handshake, so a short wait is enough. */
    private static final int REJECTION_MILLIS = 150;

    private final Optional<SSLContext> context;
    private final Optional<Tunnel> tunnel;
    private final Duration limit;
    private final InstantSource clock;

    /**
     * Creates a probe.
     *
     * @param access provides the certificates and the tunnel
     * @param limit the connect and read timeout
     */
    public TlsProbe(ConnectionSettings access, Duration limit, InstantSource clock) {
        this.context = access.tls().map(ConnectionSettings.Tls::context);
        this.tunnel = access.environment().network().map(Tunnel.class::cast).or(access::tunnel);
        this.limit = limit;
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
        String host = host(endpoint);
        try {
            SSLContext used = context.isPresent() ? context.get() : SSLContext.getDefault();
            X509Certificate certificate = handshake(used, endpoint, true);
            return new Outcome.Trusted(
                    issuer(certificate), certificate.getNotAfter().toInstant());
        } catch (IOException | GeneralSecurityException failure) {
            return new Outcome.Failed(finding(endpoint, host, failure));
        }
    }

    /**
     * Returns the validity period of the server's certificate, even if it has expired; empty if no handshake succeeds.
     */
    public Optional<Validity> validity(Endpoint endpoint) {
        try {

            try {
                SSLContext used = context.isPresent() ? context.get() : SSLContext.getDefault();
                return Optional.of(Validity.of(handshake(used, endpoint, false)));
            } catch (SSLException _) {
                return Optional.of(Validity.of(handshake(trustingAll(), endpoint, false)));
            }
        } catch (IOException | GeneralSecurityException _) {
            return Optional.empty();
        }
    }

    /** Opens a TCP connection by the route that the clients take. */
    public Socket connect(Endpoint endpoint) throws IOException {
        if (tunnel.isPresent()) {
            return tunnel.get().connect(endpoint, limit);
        }
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host(endpoint), endpoint.port()), Math.toIntExact(limit.toMillis()));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Returns the host as it appears in certificates, without IPv6 brackets. */
    public static String host(Endpoint endpoint) {
        String host = endpoint.host();
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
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
            return finding(host, handshake(trustingAll(), endpoint, false), message);
        } catch (IOException _) {
            return new ConnectionFinding.NoTls(message);
        }
    }

    /** Whether the server responds to plain HTTP. Some plaintext servers hang on a TLS handshake instead of failing. */
    private boolean speaksPlain(Endpoint endpoint) {
        int millis = Math.toIntExact(limit.toMillis());
        try (Socket plain = connect(endpoint)) {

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

    private X509Certificate handshake(SSLContext used, Endpoint endpoint, boolean checksName) throws IOException {
        int millis = Math.toIntExact(limit.toMillis());
        String host = host(endpoint);
        int port = endpoint.port();
        try (Socket plain = connect(endpoint)) {

            plain.setSoTimeout(millis);
            try (SSLSocket socket = (SSLSocket) used.getSocketFactory().createSocket(plain, host, port, true)) {
                if (checksName) {
                    SSLParameters parameters = socket.getSSLParameters();
                    parameters.setEndpointIdentificationAlgorithm("HTTPS");
                    socket.setSSLParameters(parameters);
                }
                socket.startHandshake();
                if (socket.getSession().getPeerCertificates()[0] instanceof X509Certificate certificate) {
                    if (checksName) {
                        waitForRejection(socket);
                    }
                    return certificate;
                }
                throw new SSLException("unsupported certificate type");
            }
        }
    }

    /** Waits for a rejection of the client certificate, which in TLS 1.3 arrives only after the handshake. */
    private static void waitForRejection(SSLSocket socket) throws IOException {
        socket.setSoTimeout(REJECTION_MILLIS);
        socket.getOutputStream().flush();
        try {
            int _ = socket.getInputStream().read();
        } catch (SocketTimeoutException _) {
            // No rejection arrived: the server is waiting for a request.
        }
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

    /** Returns a context that trusts any certificate. It is used only to inspect certificates, never to send data. */
    private static SSLContext trustingAll() throws IOException {
        return new TlsFiles(Optional.empty(), Optional.empty(), Optional.empty(), TlsFiles.Check.OFF).context();
    }
}
