package io.e3fx.node.api.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executor;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.util.thread.Scheduler;

/** A client's connection without TLS, or below it. Thread-safe. */
final class ClientEndPoint extends SocketChannelEndPoint implements DisconnectNotice {
    private final DisconnectWatch disconnectWatch;

    ClientEndPoint(
            SocketChannel channel, ManagedSelector selector, SelectionKey key, Scheduler scheduler, Executor executor) {
        super(channel, selector, key, scheduler);
        disconnectWatch = new DisconnectWatch(this, buffer -> super.fill(buffer), executor);
    }

    @Override
    public void whenPeerGoes(Runnable action) {
        disconnectWatch.begin(action);
    }

    @Override
    public void stopLooking() {
        disconnectWatch.end();
    }

    @Override
    public int fill(ByteBuffer buffer) throws IOException {
        return disconnectWatch.fill(buffer);
    }

    @Override
    protected void needsFillInterest() {
        if (!disconnectWatch.wakesReader()) {
            super.needsFillInterest();
        }
    }
}
