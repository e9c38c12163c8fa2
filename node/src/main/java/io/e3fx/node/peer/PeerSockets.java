package io.e3fx.node.peer;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.tls.PeerTls;
import io.e3fx.node.tls.TlsCredentials;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Begins connections between members. All use TLS, or none, whatever the schemes of peer URLs say. Then each side says which
 * messages it speaks, and the calling side which member it is. Thread-safe.
 */
final class PeerSockets {
    /** "e3fx" and the version of all messages between members. */
    private static final long GREETING = 0x65336678_00000004L;

    /** A busy member may take a second or two to shake hands. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final int BUFFER_BYTES = 1 << 18;
    private static final long NOBODY = 0;

    private final Optional<PeerTls> tls;
    private final int mostBytes;
    private volatile @Nullable Version current;

    /** The TLS context, and the content of the files that it was made of. */
    private record Version(TlsCredentials credentials, SSLContext context) {}

    /** The other side answers with messages that this member does not know. */
    static final class OtherReleaseException extends IOException {
        private static final long serialVersionUID = 1L;

        OtherReleaseException() {
            super("an incompatible release of e3fx, or another program");
        }
    }

    /**
     * A caller that has connected.
     *
     * @param wire the connection
     * @param caller the member that it says it is; empty for a process that is no member yet
     */
    record Guest(PeerConnection wire, Optional<MemberId> caller) {}

    /**
     * Creates them.
     *
     * @param tls empty without TLS
     * @param mostBytes the longest message
     */
    PeerSockets(Optional<PeerTls> tls, int mostBytes) {
        this.tls = tls;
        this.mostBytes = mostBytes;
    }

    /**
     * Connects; blocks.
     *
     * @param url its host must be in the certificate of the other side
     * @param self this member; empty for a process that is no member yet
     * @throws IOException when that did not work in time
     */
    PeerConnection connect(MemberUrl url, InetSocketAddress address, Optional<MemberId> self) throws IOException {
        // Not a channel: an interrupt of any caller that is writing would close it for all.
        Socket plain = new Socket(Proxy.NO_PROXY);
        try {
            prepare(plain);
            plain.connect(address, (int) PATIENCE.toMillis());
            plain.setSoTimeout((int) PATIENCE.toMillis());
            Socket socket = tls.isPresent() ? connecting(tls.get(), plain, url) : plain;
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(2 * Long.BYTES)
                            .putLong(GREETING)
                            .putLong(self.map(MemberId::value).orElse(NOBODY))
                            .array());
            expectGreeting(new DataInputStream(socket.getInputStream()));
            plain.setSoTimeout(0);
            return new PeerConnection(socket, plain, mostBytes);
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
    }

    /**
     * Accepts a caller; blocks.
     *
     * @throws IOException when the caller may not come in, or took too long
     */
    Guest accept(SocketChannel channel) throws IOException {
        Socket plain = channel.socket();
        prepare(plain);
        plain.setSoTimeout((int) PATIENCE.toMillis());
        Socket socket = tls.isPresent() ? serving(tls.get(), plain) : plain;
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] greeting = ByteBuffer.allocate(Long.BYTES).putLong(GREETING).array();
        try {
            expectGreeting(in);
        } finally {
            // The greeting tells a caller of another release that the releases differ.
            socket.getOutputStream().write(greeting);
        }
        long caller = in.readLong();
        plain.setSoTimeout(0);
        return new Guest(
                new PeerConnection(socket, channel, mostBytes),
                caller == NOBODY ? Optional.empty() : Optional.of(new MemberId(caller)));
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

    private SSLSocket connecting(PeerTls speaking, Socket plain, MemberUrl url) throws IOException {
        SSLSocket socket = secured(speaking, plain, url.host(), url.port());
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private SSLSocket serving(PeerTls speaking, Socket plain) throws IOException {
        SSLSocket socket = secured(speaking, plain, null, plain.getPort());
        socket.setUseClientMode(false);
        socket.setNeedClientAuth(speaking.requiresCertificates());
        socket.startHandshake();
        return socket;
    }

    private SSLSocket secured(PeerTls speaking, Socket plain, @Nullable String host, int port) throws IOException {
        SSLSocket socket = (SSLSocket) context(speaking).getSocketFactory().createSocket(plain, host, port, true);
        socket.setEnabledProtocols(speaking.protocols().toArray(String[]::new));
        socket.setEnabledCipherSuites(speaking.cipherSuites().toArray(String[]::new));
        return socket;
    }

    /**
     * The TLS context; a new one when a file has changed. It resumes no session of the old one, so that a member whose
     * certificate was revoked is checked again.
     */
    private SSLContext context(PeerTls speaking) {
        TlsCredentials credentials = speaking.credentials();
        Version version = current;
        if (version != null && version.credentials().equals(credentials)) {
            return version.context();
        }
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    new KeyManager[] {credentials.keys()},
                    new TrustManager[] {credentials.trust()},
                    new SecureRandom());
            current = new Version(credentials, context);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is not available", e);
        }
    }
}
