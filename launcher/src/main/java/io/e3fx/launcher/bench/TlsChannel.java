package io.e3fx.launcher.bench;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLParameters;

/**
 * A TLS client on a non-blocking socket channel. {@code SSLSocket} cannot be used, because it always blocks. Confined
 * to one thread.
 */
final class TlsChannel implements ByteChannel {
    private static final int HANDSHAKE_MILLIS = 10_000;

    private final SocketChannel socket;
    private final SSLEngine engine;
    private final ByteBuffer incoming;
    private final ByteBuffer decrypted;
    private final ByteBuffer outgoing;

    /** Performs the handshake, for which the socket must be blocking. {@code protocol} is an ALPN name. */
    TlsChannel(SocketChannel socket, SSLEngine engine, String protocol) throws IOException {
        this.socket = socket;
        this.engine = engine;
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {protocol});
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        int recordBytes = engine.getSession().getPacketBufferSize();
        incoming = ByteBuffer.allocate(recordBytes);
        decrypted = ByteBuffer.allocate(recordBytes).flip();
        outgoing = ByteBuffer.allocate(recordBytes);
        handshake();
    }

    private void handshake() throws IOException {
        // Read through the socket's stream, because a blocking read from the channel has no timeout.
        socket.socket().setSoTimeout(HANDSHAKE_MILLIS);
        var timed = Channels.newChannel(socket.socket().getInputStream());
        engine.beginHandshake();
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> write(ByteBuffer.allocate(0));
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                    if (!decrypt() && timed.read(incoming) < 0) {
                        throw new EOFException("the connection was closed during the TLS handshake");
                    }
                }
                case FINISHED, NOT_HANDSHAKING -> {
                    return;
                }
            }
        }
    }

    /**
     * Reads until the target is full or no data is available. Stopping earlier would leave data in this object's
     * buffers, where a selector cannot detect it.
     */
    @Override
    public int read(ByteBuffer target) throws IOException {
        int start = target.position();
        int received = 1;
        while (target.hasRemaining() && received > 0) {
            int length = Math.min(target.remaining(), decrypted.remaining());
            if (length > 0) {
                target.put(decrypted.slice(decrypted.position(), length));
                decrypted.position(decrypted.position() + length);
            } else if (!decrypt()) {
                received = socket.read(incoming);
            }
        }
        return target.position() > start ? target.position() - start : Math.min(received, 0);
    }

    /** Decrypts the next record; returns false if it is incomplete. */
    private boolean decrypt() throws IOException {
        SSLEngineResult result = engine.unwrap(incoming.flip(), decrypted.clear());
        incoming.compact();
        decrypted.flip();
        return result.bytesConsumed() > 0;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        SSLEngineResult result = engine.wrap(source, outgoing.clear());
        if (result.getStatus() != SSLEngineResult.Status.OK) {
            throw new EOFException("the TLS connection is closed");
        }
        outgoing.flip();
        while (outgoing.hasRemaining()) {
            socket.write(outgoing);
        }
        return result.bytesConsumed();
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
