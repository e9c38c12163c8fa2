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
 * that time, so without this class the watchers of disconnected clients would accumulate.
 *
 * <p>Jetty's end point delegates its reads to this class, which reads ahead. Any pipelined requests are buffered for
 * Jetty. A client that fills the buffer is treated as disconnected. So is a client that half-closes the connection, as
 * in etcd. Thread-safe.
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

    /** Starts checking for a disconnect, as specified by {@link DisconnectNotifier#onDisconnect}. */
    void begin(Runnable action) {
        Probe started = new Probe(action);
        synchronized (lock) {
            probe = started;
            endPoint.tryFillInterested(started);
        }
    }

    /** Stops checking for a disconnect, as specified by {@link DisconnectNotifier#stopDetecting}. */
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
     * If bytes have been read ahead, notifies Jetty's connection that it can read, and returns true. Returns false if
     * the connection must wait for input from the socket instead.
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
                    // The client is still connected, so register this callback again. Holding the lock keeps end() from
                    // running first. After end(), the registration would displace Jetty's own read callback and close
                    // the connection.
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
