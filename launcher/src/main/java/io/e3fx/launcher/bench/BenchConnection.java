package io.e3fx.launcher.bench;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** A persistent, non-blocking connection to a member. Confined to the thread that sends the requests. */
abstract class BenchConnection implements AutoCloseable {
    /** The buffer size, which is large enough for four HTTP/2 frames or for a v2 response with one key. */
    private static final int BUFFER_BYTES = 64 << 10;

    final Endpoint member;
    private final SocketChannel channel;
    private final ByteChannel wire;
    private final ByteBuffer in = ByteBuffer.allocate(BUFFER_BYTES);

    BenchConnection(Endpoint member, Optional<SSLContext> tls, String protocol) throws IOException {
        this.member = member;
        this.channel = SocketChannel.open();
        try {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.connect(new InetSocketAddress(member.host(), member.port()));
            wire = tls.isEmpty()
                    ? channel
                    : new TlsChannel(channel, tls.get().createSSLEngine(member.host(), member.port()), protocol);
            channel.configureBlocking(false);
        } catch (ClosedByInterruptException e) {
            throw e;
        } catch (IOException | UnresolvedAddressException e) {
            channel.close();
            throw new IOException(member + " is unreachable: " + FailureText.of(e), e);
        }
    }

    /** Sends one request, which a {@link MeasuredCluster} has encoded for this type of connection. */
    abstract void sendRequest(byte[] request) throws IOException;

    /**
     * Consumes the complete frames or responses in the buffer.
     *
     * @return the number of responses completed
     * @throws IOException if a request was rejected
     */
    abstract int consume(ByteBuffer received) throws IOException;

    /** Reads the available bytes and returns the number of responses that they completed. */
    final int receive() throws IOException {
        int responses = 0;
        do {
            if (wire.read(in) < 0) {
                throw new EOFException(member + " closed a connection");
            }
            in.flip();
            responses += consume(in);
            boolean mayHaveMore = in.limit() == in.capacity();
            in.compact();
            if (!in.hasRemaining()) {
                throw new IOException(member + " sent a longer response than expected");
            }
            if (!mayHaveMore) {
                return responses;
            }
        } while (true);
    }

    /**
     * Writes all bytes. Busy-waiting is acceptable here, because requests are small enough to fit in the socket buffer.
     */
    final void send(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            wire.write(bytes);
        }
    }

    final SocketChannel channel() {
        return channel;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
