package io.e3fx.node.api.http.connection;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.thread.Scheduler;

/** The socket-level end point of a client connection, underneath TLS if that is used. Thread-safe. */
public final class ClientEndPoint extends SocketChannelEndPoint implements DisconnectNotifier {
    private final DisconnectWatch disconnectWatch;
    private final WriteCoalescer writes = new WriteCoalescer(buffers -> super.flush(buffers));
    private volatile boolean isDrained;
    private volatile boolean isExposedToFaults;

    public ClientEndPoint(
            SocketChannel channel, ManagedSelector selector, SelectionKey key, Scheduler scheduler, Executor executor) {
        super(channel, selector, key, scheduler);
        disconnectWatch = new DisconnectWatch(this, this::read, executor);
    }

    /** Returns the write buffer of the socket underneath {@code endPoint}, which may be a TLS end point. */
    public static WriteCoalescer writeCoalescer(EndPoint endPoint) {
        return underlying(endPoint).writes;
    }

    private static ClientEndPoint underlying(EndPoint endPoint) {
        return endPoint instanceof EndPoint.Wrapper tls ? underlying(tls.unwrap()) : (ClientEndPoint) endPoint;
    }

    /** Marks the request's connection, so that an injected disconnect fault closes it; see {@link #closeExposed}. */
    public static void exposeToFaults(Request request) {
        underlying(request.getConnectionMetaData().getConnection().getEndPoint()).isExposedToFaults = true;
    }

    /** Closes all connections marked by {@link #exposeToFaults}, except the request's own, and returns how many were closed. */
    public static int closeExposed(Request request) {
        var own = request.getConnectionMetaData();
        List<EndPoint> exposed = Stream.of(own.getConnector().getServer().getConnectors())
                .flatMap(connector -> connector.getConnectedEndPoints().stream())
                .filter(other -> underlying(other).isExposedToFaults
                        && !other.equals(underlying(own.getConnection().getEndPoint())))
                .toList();
        exposed.forEach(EndPoint::close);
        return exposed.size();
    }

    @Override
    public boolean flush(ByteBuffer... buffers) throws IOException {
        return writes.flush(buffers);
    }

    @Override
    protected void doShutdownOutput() {
        var _ = writes.drain();
        super.doShutdownOutput();
    }

    @Override
    public void doClose() {
        var _ = writes.drain();
        super.doClose();
    }

    @Override
    public void onDisconnect(Runnable action) {
        disconnectWatch.begin(action);
    }

    @Override
    public void stopDetecting() {
        disconnectWatch.end();
    }

    @Override
    public int fill(ByteBuffer buffer) throws IOException {
        return disconnectWatch.fill(buffer);
    }

    /**
     * Reads from the socket, but saves one system call per read loop on HTTP/2. Jetty keeps reading until a read
     * returns 0. If the previous read did not fill its buffer, the socket is probably empty, so this method returns 0
     * without reading. No bytes are missed, because the selector reports any that arrive later.
     */
    private int read(ByteBuffer buffer) throws IOException {
        if (isDrained) {
            isDrained = false;
            return 0;
        }
        int bytes = super.fill(buffer);
        isDrained = bytes > 0 && BufferUtil.space(buffer) > 0 && getConnection() instanceof HTTP2Connection;
        return bytes;
    }

    @Override
    protected void needsFillInterest() {
        if (!disconnectWatch.wakesReader()) {
            super.needsFillInterest();
        }
    }
}
