package io.e3fx.launcher.bench;

import io.e3fx.launcher.client.Endpoint;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;

/** One kept connection to a member that never waits. Confined to the thread that asks. */
abstract class BenchConnection implements AutoCloseable {
    /** Four of HTTP/2's frames, or an answer of v2 to one key. */
    private static final int BUFFER_BYTES = 64 << 10;

    final Endpoint member;
    private final SocketChannel channel;
    private final ByteBuffer in = ByteBuffer.allocate(BUFFER_BYTES);

    BenchConnection(Endpoint member) throws IOException {
        this.member = member;
        this.channel = SocketChannel.open();
        try {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.connect(new InetSocketAddress(member.host(), member.port()));
            channel.configureBlocking(false);
        } catch (ClosedByInterruptException e) {
            throw e;
        } catch (IOException | UnresolvedAddressException e) {
            channel.close();
            throw new IOException(member + " is unreachable: " + e.getMessage(), e);
        }
    }

    /** Sends one question, which a {@link MeasuredCluster} has made for this kind of connection. */
    abstract void ask(byte[] question) throws IOException;

    /**
     * Takes from the buffer what is there as a whole.
     *
     * @return how many answers ended with it
     * @throws IOException when a question was refused
     */
    abstract int take(ByteBuffer received) throws IOException;

    /** Reads what has come, and returns how many answers ended with it. */
    final int receive() throws IOException {
        int answers = 0;
        do {
            if (channel.read(in) < 0) {
                throw new EOFException(member + " closed a connection");
            }
            in.flip();
            answers += take(in);
            boolean mayHaveMore = in.limit() == in.capacity();
            in.compact();
            if (!in.hasRemaining()) {
                throw new IOException(member + " sent a longer response than expected");
            }
            if (!mayHaveMore) {
                return answers;
            }
        } while (true);
    }

    /** Questions are short, so the system takes them at once. */
    final void send(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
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
