package io.e3fx.app.ssh;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A connection through ssh's SOCKS 5 proxy. The JDK's own client cannot reach a proxy at a Unix socket, and TLS needs a
 * {@link Socket}, which the channel of a Unix socket does not offer. Its only option is the timeout. Used by one thread.
 */
final class SocksSocket extends SocketImpl {

    // The messages of RFC 1928, for a proxy without authentication.
    private static final byte[] GREETING = {5, 1, 0};
    private static final byte[] ACCEPTED = {5, 0};
    private static final byte[] CONNECT_TO_NAME = {5, 1, 0, 3};
    private static final byte[] SUCCEEDED = {5, 0, 0};

    private static final int IPV4 = 1;
    private static final int DOMAIN_NAME = 3;
    private static final int IPV6 = 4;

    private final SocketChannel channel;
    private int timeoutMillis;

    private SocksSocket(SocketChannel channel) {
        this.channel = channel;
    }

    /** Returns a socket that has reached the proxy. Connecting it makes the proxy resolve and reach the target. */
    static Socket through(SocketAddress proxy) throws IOException {
        return new Socket(new SocksSocket(SocketChannel.open(proxy))) {};
    }

    @Override
    protected void connect(SocketAddress address, int connectMillis) throws IOException {
        InetSocketAddress target = (InetSocketAddress) address;
        byte[] host = target.getHostString().getBytes(StandardCharsets.US_ASCII);
        channel.configureBlocking(false);
        timeoutMillis = connectMillis;
        send(ByteBuffer.wrap(GREETING));
        expect(ACCEPTED);
        send(ByteBuffer.allocate(CONNECT_TO_NAME.length + 1 + host.length + Short.BYTES)
                .put(CONNECT_TO_NAME)
                .put((byte) host.length)
                .put(host)
                .putShort((short) target.getPort())
                .flip());
        expect(SUCCEEDED);
        skipBoundAddress();
        timeoutMillis = 0;
        port = target.getPort();
    }

    private void expect(byte[] reply) throws IOException {
        if (!Arrays.equals(getInputStream().readNBytes(reply.length), reply)) {
            throw new EOFException("the proxy has not connected");
        }
    }

    /** Skips the rest of the reply, which is an address and a port of the proxy's choice. */
    private void skipBoundAddress() throws IOException {
        DataInputStream reply = new DataInputStream(getInputStream());
        int addressBytes = switch (reply.readUnsignedByte()) {
            case IPV4 -> 4;
            case DOMAIN_NAME -> reply.readUnsignedByte();
            case IPV6 -> 16;
            default -> throw new ProtocolException("the proxy has sent an unknown address type");
        };
        reply.skipNBytes(addressBytes + Short.BYTES);
    }

    private void send(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            if (channel.write(bytes) == 0) {
                await(SelectionKey.OP_WRITE);
            }
        }
    }

    private int receive(ByteBuffer bytes) throws IOException {
        int count = channel.read(bytes);
        while (count == 0 && bytes.hasRemaining()) {
            await(SelectionKey.OP_READ);
            count = channel.read(bytes);
        }
        return count;
    }

    private void await(int operation) throws IOException {
        try (Selector selector = Selector.open()) {
            channel.register(selector, operation);
            int ready = selector.select(timeoutMillis);
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("cancelled");
            }
            if (ready == 0 && timeoutMillis > 0) {
                throw new SocketTimeoutException("Read timed out");
            }
        }
    }

    @Override
    protected InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                ByteBuffer one = ByteBuffer.allocate(1);
                return receive(one) < 0 ? -1 : Byte.toUnsignedInt(one.get(0));
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                return receive(ByteBuffer.wrap(target, offset, length));
            }
        };
    }

    @Override
    protected OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                send(ByteBuffer.wrap(new byte[] {(byte) value}));
            }

            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                send(ByteBuffer.wrap(source, offset, length));
            }
        };
    }

    @Override
    public void setOption(int option, Object value) throws SocketException {
        if (option != SO_TIMEOUT) {
            throw unsupported();
        }
        timeoutMillis = (Integer) value;
    }

    @Override
    public Object getOption(int option) throws SocketException {
        return switch (option) {
            case SO_TIMEOUT -> timeoutMillis;
            // TLS asks for this when it closes.
            case SO_LINGER -> -1;
            default -> throw unsupported();
        };
    }

    @Override
    protected void shutdownInput() throws IOException {
        channel.shutdownInput();
    }

    @Override
    protected void shutdownOutput() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    protected void close() throws IOException {
        channel.close();
    }

    @Override
    protected int available() {
        return 0;
    }

    @Override
    protected void create(boolean isStream) {}

    @Override
    protected void connect(String host, int targetPort) throws IOException {
        throw unsupported();
    }

    @Override
    protected void connect(InetAddress host, int targetPort) throws IOException {
        throw unsupported();
    }

    @Override
    protected void bind(InetAddress host, int ownPort) throws IOException {
        throw unsupported();
    }

    @Override
    protected void listen(int backlog) throws IOException {
        throw unsupported();
    }

    @Override
    protected void accept(SocketImpl accepted) throws IOException {
        throw unsupported();
    }

    @Override
    protected void sendUrgentData(int data) throws IOException {
        throw unsupported();
    }

    private static SocketException unsupported() {
        return new SocketException("not supported through a tunnel");
    }
}
