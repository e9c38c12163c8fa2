package io.e3fx.node.peer;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.tls.PeerTls;
import io.e3fx.node.tls.TlsCredentials;
import io.e3fx.os.Sockets;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Establishes peer connections. Either all connections use TLS or none does, regardless of the peer URL schemes. Once
 * connected, both sides send their protocol version, and the caller also sends its member ID. Thread-safe.
 */
final class PeerSockets {
    /** "e3fx" followed by the peer protocol version. */
    private static final long GREETING = 0x65336678_00000004L;

    /** The timeout for connecting and for the handshake. A busy member may need a second or two for the handshake. */
    static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final int BUFFER_BYTES = 1 << 18;
    private static final long NO_MEMBER = 0;

    private final Optional<PeerTls> tls;
    private final int maxBytes;
    private volatile @Nullable Version current;

    /** A TLS context and the credentials it was built from. */
    private record Version(TlsCredentials credentials, SSLContext context) {}

    /** The peer uses an unknown protocol or protocol version. */
    static final class OtherReleaseException extends IOException {
        OtherReleaseException() {
            super("an incompatible release of e3fx, or another program");
        }
    }

    /**
     * An accepted connection.
     *
     * @param caller the member ID that the caller claims; empty if it is not a member yet
     */
    record Accepted(PeerConnection wire, Optional<MemberId> caller) {}

    PeerSockets(Optional<PeerTls> tls, int maxBytes) {
        this.tls = tls;
        this.maxBytes = maxBytes;
    }

    /**
     * Connects to a peer; blocks.
     *
     * @param url the peer's URL; with TLS, its host must match the peer's certificate
     * @param self this member's ID; empty if this process is not a member yet
     * @throws IOException if the connection fails or times out
     */
    PeerConnection connect(MemberUrl url, InetSocketAddress address, Optional<MemberId> self) throws IOException {
        // Use a Socket rather than a SocketChannel. Several threads share the connection, and a channel would close if
        // one of them were interrupted while writing.
        Socket plain = Sockets.direct();
        try {
            prepare(plain);
            plain.connect(address, (int) TIMEOUT.toMillis());
            plain.setSoTimeout((int) TIMEOUT.toMillis());
            Socket socket = tls.isPresent() ? clientTlsSocket(tls.get(), plain, url) : plain;
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(2 * Long.BYTES)
                            .putLong(GREETING)
                            .putLong(self.map(MemberId::value).orElse(NO_MEMBER))
                            .array());
            expectGreeting(new DataInputStream(socket.getInputStream()));
            plain.setSoTimeout(0);
            return new PeerConnection(socket, plain, maxBytes);
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
    }

    /**
     * Performs the server side of the handshake; blocks.
     *
     * @throws IOException if the caller is rejected or times out
     */
    Accepted accept(SocketChannel channel) throws IOException {
        Socket plain = channel.socket();
        prepare(plain);
        plain.setSoTimeout((int) TIMEOUT.toMillis());
        Socket socket = tls.isPresent() ? serverTlsSocket(tls.get(), plain) : plain;
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] greeting = ByteBuffer.allocate(Long.BYTES).putLong(GREETING).array();
        try {
            expectGreeting(in);
        } finally {
            // Reply even on a mismatch, so that the caller can detect the incompatible release.
            socket.getOutputStream().write(greeting);
        }
        long caller = in.readLong();
        plain.setSoTimeout(0);
        return new Accepted(
                new PeerConnection(socket, channel, maxBytes),
                caller == NO_MEMBER ? Optional.empty() : Optional.of(new MemberId(caller)));
    }

    private static void prepare(Socket socket) throws IOException {
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        socket.setOption(StandardSocketOptions.SO_SNDBUF, BUFFER_BYTES);
    }

    private static void expectGreeting(DataInputStream in) throws IOException {
        if (in.readLong() != GREETING) {
            throw new OtherReleaseException();
        }
    }

    private SSLSocket clientTlsSocket(PeerTls peerTls, Socket plain, MemberUrl url) throws IOException {
        SSLSocket socket = wrapInTls(peerTls, plain, url.host(), url.port());
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private SSLSocket serverTlsSocket(PeerTls peerTls, Socket plain) throws IOException {
        SSLSocket socket = wrapInTls(peerTls, plain, null, plain.getPort());
        socket.setUseClientMode(false);
        socket.setNeedClientAuth(peerTls.requiresCertificates());
        socket.startHandshake();
        return socket;
    }

    private SSLSocket wrapInTls(PeerTls peerTls, Socket plain, @Nullable String host, int port) throws IOException {
        SSLSocket socket = (SSLSocket) context(peerTls).getSocketFactory().createSocket(plain, host, port, true);
        socket.setEnabledProtocols(peerTls.protocols().toArray(String[]::new));
        socket.setEnabledCipherSuites(peerTls.cipherSuites().toArray(String[]::new));
        return socket;
    }

    /**
     * Returns the TLS context, and rebuilds it if a TLS file has changed. Rebuilding discards the cached TLS sessions,
     * so that a peer whose certificate was just revoked cannot resume its session.
     */
    private SSLContext context(PeerTls peerTls) {
        TlsCredentials credentials = peerTls.credentials();
        Version version = current;
        if (version != null && version.credentials().equals(credentials)) {
            return version.context();
        }
        SSLContext context = credentials.newContext();
        current = new Version(credentials, context);
        return context;
    }
}
