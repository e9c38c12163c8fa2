package io.e3fx.node.api.http;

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
 * Notices when a client goes while its request is open. Jetty reads nothing over HTTP/1.1 meanwhile, so watchers of clients
 * long gone would pile up. Other bytes (pipelined requests) are kept for the next reader, up to a bound; a client that sends
 * more counts as gone, and so does one that closes only its sending half, as in etcd. The end point passes its reading on to
 * this class. Thread-safe.
 */
final class DisconnectWatch {
    private static final byte[] NOTHING = {};

    /** How many bytes are kept: a whole request line. A client has no reason to send more behind a request that waits. */
    private static final int MOST_AHEAD_BYTES = 4 << 10;

    /** How the end point itself reads. */
    @FunctionalInterface
    interface Reading {
        int fill(ByteBuffer buffer) throws IOException;
    }

    private final AbstractEndPoint endPoint;
    private final Reading reading;
    private final Executor executor;
    private final Object lock = new Object();

    /** The look under way; guarded by the lock. */
    private @Nullable Look look;

    /** The bytes that were read while looking; guarded by the lock. */
    private byte[] ahead = NOTHING;

    DisconnectWatch(AbstractEndPoint endPoint, Reading reading, Executor executor) {
        this.endPoint = endPoint;
        this.reading = reading;
        this.executor = executor;
    }

    /** See {@link DisconnectNotice#whenPeerGoes}. */
    void begin(Runnable action) {
        Look begun = new Look(action);
        synchronized (lock) {
            look = begun;
            endPoint.tryFillInterested(begun);
        }
    }

    /** See {@link DisconnectNotice#stopLooking}. */
    void end() {
        synchronized (lock) {
            if (look != null) {
                look = null;
                endPoint.getFillInterest().onFail(new CancellationException("disconnect detection stopped"));
            }
        }
    }

    /** Reads for the connection: first what was read ahead. */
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

    /** Wakes the reader up when something is there already; false when the end point has to. */
    boolean wakesReader() {
        synchronized (lock) {
            if (look != null || ahead.length == 0) {
                return false;
            }
        }
        executor.execute(endPoint.getFillInterest()::fillable);
        return true;
    }

    private final class Look implements Callback {
        private final Runnable action;

        Look(Runnable action) {
            this.action = action;
        }

        @Override
        public InvocationType getInvocationType() {
            return InvocationType.NON_BLOCKING;
        }

        @Override
        public void succeeded() {
            synchronized (lock) {
                if (look != this) {
                    return;
                }
                if (readAhead()) {
                    // Under the lock: after end() this would take the place of the connection's own read, which closes
                    // it.
                    endPoint.tryFillInterested(this);
                    return;
                }
                look = null;
            }
            action.run();
        }

        /** False at the end, and when too much has come. */
        private boolean readAhead() {
            ByteBuffer more = BufferUtil.allocate(MOST_AHEAD_BYTES - ahead.length);
            try {
                if (reading.fill(more) < 0) {
                    return false;
                }
            } catch (IOException _) {
                return false; // reset: gone too
            }
            if (more.hasRemaining()) {
                int known = ahead.length;
                ahead = Arrays.copyOf(ahead, known + more.remaining());
                more.get(ahead, known, ahead.length - known);
            }
            return ahead.length < MOST_AHEAD_BYTES;
        }
    }
}
