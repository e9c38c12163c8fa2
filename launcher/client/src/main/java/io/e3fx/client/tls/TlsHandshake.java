package io.e3fx.client.tls;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.Dialer;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.os.Sockets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * Inspects a server's certificate and protocol, through the connection's tunnel if it has one. It does not make a port
 * that serves only gRPC reset the connection. Thread-safe.
 *
 * @param timeout the connect and read timeout
 */
public record TlsHandshake(Optional<SSLContext> context, Optional<Dialer> dialer, Duration timeout) {

    /**
     * How long to wait for the server to reject the client certificate before a request is sent. If the request were
     * sent at once, writing to the closed connection could fail with an error that hides the rejection.
     */
    private static final int REJECTION_MILLIS = 150;

    private static final String HTTP2 = "h2";

    /** The connection preface of HTTP/2, with an empty SETTINGS frame. */
    private static final String HTTP2_PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0";

    /** A request that does nothing. It is shorter than the preface, so an HTTP/2 server does not reject it yet. */
    private static final String SHORT_REQUEST = "OPTIONS * HTTP/1.0\r\n\r\n";

    /** How long to wait for the server to close its side of a connection. */
    private static final int CLOSE_MILLIS = 1000;

    public static TlsHandshake of(ClientOptions options, Duration timeout) {
        return new TlsHandshake(
                options.tls(),
                options.environment().network().map(Dialer.class::cast).or(options::tunnel),
                timeout);
    }

    /** Returns the server's certificate. Fails if the client or the server rejects the other's certificate. */
    public X509Certificate verified(Endpoint endpoint) throws IOException {
        return handshake(configured(), endpoint, true);
    }

    /**
     * The certificates that a server has presented.
     *
     * @param problem present if a certificate made the handshake fail
     */
    public record Presented(CertificateChain chain, Optional<CertificateProblem> problem) {}

    /** Reads the server's certificates, even if the handshake then fails; empty if it presents none. */
    public Optional<Presented> inspect(Endpoint endpoint, boolean checksName) {
        try {
            return inspect(withCertificates(), endpoint, checksName);
        } catch (IOException | GeneralSecurityException _) {
            return Optional.empty();
        }
    }

    /** Reads the certificates of a peer port. It presents no client certificate, so etcd may log a rejected connection. */
    public Optional<CertificateChain> inspectPeer(Endpoint endpoint) {
        try {
            return inspect(trustingAll(), endpoint, false).map(Presented::chain);
        } catch (IOException | GeneralSecurityException _) {
            return Optional.empty();
        }
    }

    private Optional<Presented> inspect(TlsContext used, Endpoint endpoint, boolean checksName)
            throws IOException, GeneralSecurityException {
        List<X509Certificate> presented = new ArrayList<>();
        Optional<CertificateProblem> problem = Optional.empty();
        try {
            var _ = handshake(used.reportingTo(presented::addAll), endpoint, checksName);
        } catch (IOException failure) {
            problem = CertificateProblem.of(failure);
        }
        return presented.isEmpty()
                ? Optional.empty()
                : Optional.of(new Presented(withCertificates().chain(presented), problem));
    }

    /** Whether the server responds to HTTP/1 with a frame of HTTP/2, whose length starts with a zero byte. */
    public boolean speaksOnlyHttp2(Endpoint endpoint) throws IOException {
        try (Socket plain = connect(endpoint)) {
            plain.setSoTimeout(Math.toIntExact(timeout.toMillis()));
            try {
                Socket socket = endpoint.isSecure() ? secure(configured(), plain, endpoint, false) : plain;
                socket.getOutputStream().write(SHORT_REQUEST.getBytes(StandardCharsets.US_ASCII));
                boolean isFrame = socket.getInputStream().read() == 0;
                finish(plain);
                return isFrame;
            } catch (IOException _) {
                // This proves nothing, and the caller's own request reports the failure better.
                return false;
            }
        }
    }

    /** Opens a TCP connection, through the tunnel if there is one, and otherwise to any address of the host. */
    public Socket connect(Endpoint endpoint) throws IOException {
        if (dialer.isPresent()) {
            return dialer.get().connect(endpoint, timeout);
        }
        return Sockets.connect(List.of(InetAddress.getAllByName(host(endpoint))), endpoint.port(), timeout);
    }

    /** Returns the host as it appears in certificates, without IPv6 brackets. */
    public static String host(Endpoint endpoint) {
        String host = endpoint.host();
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    private SSLContext configured() throws IOException {
        return context.isPresent() ? context.get() : withCertificates();
    }

    private TlsContext withCertificates() throws IOException {
        return context.orElse(null) instanceof TlsContext own
                ? own
                : TlsFiles.none().context();
    }

    private X509Certificate handshake(SSLContext used, Endpoint endpoint, boolean checksName) throws IOException {
        try (Socket plain = connect(endpoint)) {
            plain.setSoTimeout(Math.toIntExact(timeout.toMillis()));
            SSLSocket socket = secure(used, plain, endpoint, checksName);
            if (!(socket.getSession().getPeerCertificates()[0] instanceof X509Certificate certificate)) {
                throw new SSLException("unsupported certificate type");
            }
            if (checksName) {
                waitForRejection(socket);
            }
            finish(plain);
            return certificate;
        }
    }

    /** Performs the handshake. It offers HTTP/2, because grpc-go closes the connection at once without it. */
    private SSLSocket secure(SSLContext used, Socket plain, Endpoint endpoint, boolean checksName) throws IOException {
        Optional<String> serverName =
                context.orElse(null) instanceof TlsContext own ? own.serverName() : Optional.empty();
        var socket = (SSLSocket)
                used.getSocketFactory().createSocket(plain, serverName.orElse(host(endpoint)), endpoint.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"http/1.1", HTTP2});
        if (checksName) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /**
     * Ends a connection so that neither side closes it with unread data, which is a reset. It sends no TLS alert,
     * because Java sends two and Go may close after the first.
     */
    private static void finish(Socket plain) {
        try {
            plain.shutdownOutput();
            plain.setSoTimeout(CLOSE_MILLIS);
            var _ = plain.getInputStream().readNBytes(1 << 16);
        } catch (IOException _) {
            // The caller closes the socket anyway.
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
            String request = HTTP2.equals(socket.getApplicationProtocol()) ? HTTP2_PREFACE : SHORT_REQUEST;
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            int _ = socket.getInputStream().read();
        } catch (IOException failure) {
            // Only a TLS alert means that the client certificate was rejected.
            if (String.valueOf(failure.getMessage()).contains("Received fatal alert")) {
                throw failure;
            }
        }
    }

    /** Returns a context that trusts any certificate. It is used only to inspect certificates, never to send data. */
    private static TlsContext trustingAll() throws IOException {
        return new TlsFiles(Optional.empty(), Optional.empty(), Optional.empty(), TlsFiles.Check.OFF).context();
    }
}
