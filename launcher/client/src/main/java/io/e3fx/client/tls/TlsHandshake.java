package io.e3fx.client.tls;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Tunnel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * Reads a server's certificate in a TLS handshake, through the connection's tunnel if it has one. Thread-safe.
 *
 * @param timeout the connect and read timeout
 */
public record TlsHandshake(Optional<SSLContext> context, Optional<Tunnel> tunnel, Duration timeout) {

    /**
     * How long to wait for the server to reject the client certificate before a request is sent. If the request were
     * sent at once, writing to the closed connection could fail with an error that hides the rejection.
     */
    private static final int REJECTION_MILLIS = 150;

    public static TlsHandshake of(ClientOptions options, Duration timeout) {
        return new TlsHandshake(
                options.tls(),
                options.environment().network().map(Tunnel.class::cast).or(options::tunnel),
                timeout);
    }

    /** Returns the server's certificate. Fails if the client or the server rejects the other's certificate. */
    public X509Certificate verified(Endpoint endpoint) throws IOException, GeneralSecurityException {
        return handshake(context.isPresent() ? context.get() : SSLContext.getDefault(), endpoint, true);
    }

    public X509Certificate unverified(Endpoint endpoint) throws IOException {
        return handshake(trustingAll(), endpoint, false);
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
                return Optional.of(Validity.of(unverified(endpoint)));
            }
        } catch (IOException | GeneralSecurityException _) {
            return Optional.empty();
        }
    }

    /** Opens a TCP connection, through the tunnel if there is one. */
    public Socket connect(Endpoint endpoint) throws IOException {
        if (tunnel.isPresent()) {
            return tunnel.get().connect(endpoint, timeout);
        }
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host(endpoint), endpoint.port()), Math.toIntExact(timeout.toMillis()));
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

    private X509Certificate handshake(SSLContext used, Endpoint endpoint, boolean checksName) throws IOException {
        int millis = Math.toIntExact(timeout.toMillis());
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

    /**
     * Fails if the server rejects the client certificate. In TLS 1.3, the server sends a rejection only after the
     * handshake, and sends no confirmation if it accepts. So if no rejection arrives quickly, this method sends a
     * request and waits for the response.
     */
    private static void waitForRejection(SSLSocket socket) throws IOException {
        int limitMillis = socket.getSoTimeout();
        socket.setSoTimeout(REJECTION_MILLIS);
        try {
            int _ = socket.getInputStream().read();
        } catch (SocketTimeoutException _) {
            socket.setSoTimeout(limitMillis);
            sendProbe(socket);
        }
    }

    private static void sendProbe(SSLSocket socket) throws IOException {
        try {
            socket.getOutputStream().write("HEAD /version HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            int _ = socket.getInputStream().read();
        } catch (IOException failure) {
            // Only a TLS alert means that the client certificate was rejected. Other failures are expected, because a
            // gRPC-only port may ignore this HTTP request or disconnect.
            if (String.valueOf(failure.getMessage()).contains("Received fatal alert")) {
                throw failure;
            }
        }
    }

    /** Returns a context that trusts any certificate. It is used only to inspect certificates, never to send data. */
    private static SSLContext trustingAll() throws IOException {
        return new TlsFiles(Optional.empty(), Optional.empty(), Optional.empty(), TlsFiles.Check.OFF).context();
    }
}
