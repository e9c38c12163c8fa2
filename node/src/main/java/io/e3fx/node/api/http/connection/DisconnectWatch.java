package io.e3fx.node.api.http.connection;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Detects a client disconnect while a request is in progress. Jetty does not read from an HTTP/1.1 connection during
 * that time, so the watchers of disconnected clients would accumulate. Pipelined requests are buffered for the next
 * reader, up to a limit. A client that exceeds the limit is treated as disconnected, as is one that half-closes the
 * connection (as in etcd). The end point delegates its reads to this class. Thread-safe.
 */
final class DisconnectWatch {
    private static final byte[] NOTHING = {};

    /**
     * The read-ahead limit, which fits a whole request line. A client has no reason to send more while a request is
     * pending.
     */
    private static final int MAX_READ_AHEAD_BYTES = 4 << 10;

    /** The end point's underlying read operation. */
    @FunctionalInterface
    interface Reading {
        int fill(ByteBuffer buffer) throws IOException;
    }

    private final AbstractEndPoint endPoint;
    private final Reading reading;
    private final Executor executor;
    private final Object lock = new Object();

    /** The read callback that is checking for a disconnect, or null if there is none. Guarded by the lock. */
    private @Nullable Probe probe;

    /**
     * The bytes that were read while checking for a disconnect, and that Jetty has yet to consume. Guarded by the lock.
     */
    private byte[] ahead = NOTHING;

    DisconnectWatch(AbstractEndPoint endPoint, Reading reading, Executor executor) {
        this.endPoint = endPoint;
        this.reading = reading;
        this.executor = executor;
    }

    /** See {@link DisconnectNotifier#onDisconnect}. */
    void begin(Runnable action) {
        Probe started = new Probe(action);
        synchronized (lock) {
            probe = started;
            endPoint.tryFillInterested(started);
        }
    }

    /** See {@link DisconnectNotifier#stopDetecting}. */
    void end() {
        synchronized (lock) {
            if (probe != null) {
                probe = null;
                endPoint.getFillInterest().onFail(new CancellationException("disconnect detection stopped"));
            }
        }
    }

    /** Reads on behalf of the connection, returning read-ahead bytes first. */
    int fill(ByteBuffer buffer) throws IOException {
        synchronized (lock) {
            if (ahead.length > 0) {
                int taken = Math.min(ahead.length, BufferUtil.space(buffer));
                BufferUtil.append(buffer, ahead, 0, taken);
                ahead = Arrays.copyOfRange(ahead, taken, ahead.length);
                return taken;
            }
        }
        return reading.fill(buffer);
    }

    /**
     * Notifies Jetty's connection if bytes that were read ahead are waiting for it. Returns false if the end point must
     * wait for input from the socket instead.
     */
    boolean wakesReader() {
        synchronized (lock) {
            if (probe != null || ahead.length == 0) {
                return false;
            }
        }
        executor.execute(endPoint.getFillInterest()::fillable);
        return true;
    }

    private final class Probe implements Callback {
        private final Runnable action;

        Probe(Runnable action) {
            this.action = action;
        }

        @Override
        public InvocationType getInvocationType() {
            return InvocationType.NON_BLOCKING;
        }

        @Override
        public void succeeded() {
            synchronized (lock) {
                if (probe != this) {
                    return;
                }
                if (readAhead()) {
                    // Register this callback again while holding the lock, so that end() cannot run first. Registering
                    // it after end() would displace Jetty's own read callback and close the connection.
                    endPoint.tryFillInterested(this);
                    return;
                }
                probe = null;
            }
            action.run();
        }

        /** Runs the disconnect action if the member itself has closed the connection. */
        @Override
        public void failed(Throwable cause) {
            if (!endPoint.isOpen() && !(cause instanceof CancellationException)) {
                action.run();
            }
        }

        /** Buffers the available input. Returns false at end of stream or when the read-ahead buffer is full. */
        private boolean readAhead() {
            ByteBuffer more = BufferUtil.allocate(MAX_READ_AHEAD_BYTES - ahead.length);
            try {
                if (reading.fill(more) < 0) {
                    return false;
                }
            } catch (IOException _) {
                return false; // a reset is also a disconnect
            }
            if (more.hasRemaining()) {
                int known = ahead.length;
                ahead = Arrays.copyOf(ahead, known + more.remaining());
                more.get(ahead, known, ahead.length - known);
            }
            return ahead.length < MAX_READ_AHEAD_BYTES;
        }
    }
}
