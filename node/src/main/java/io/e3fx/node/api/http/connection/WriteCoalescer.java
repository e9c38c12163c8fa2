package io.e3fx.node.api.http.connection;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces small socket writes between {@link #hold} and {@link #release}. Held bytes are always sent before later
 * ones. Thread-safe.
 */
public final class WriteCoalescer {
    static final int MAX_BYTES = 4 << 10;

    /** Extra buffer capacity, so that a response's trailers can be appended without reallocating the buffer. */
    private static final int SPARE_BYTES = 64;

    /** A non-blocking socket. */
    @FunctionalInterface
    interface Socket {
        /** Writes as many bytes as the socket accepts. Returns true if all were written. */
        boolean flush(ByteBuffer... buffers) throws IOException;
    }

    private final Socket socket;

    // Guarded by this.
    private int holders;
    private @Nullable ByteBuffer held;

    WriteCoalescer(Socket socket) {
        this.socket = socket;
    }

    public synchronized void hold() {
        holders++;
    }

    /**
     * Ends one {@link #hold} and writes the held bytes.
     *
     * @return false if bytes remain; they are not sent until the next {@link #flush}
     */
    public synchronized boolean release() {
        holders--;
        return drain();
    }

    /** Writes the held bytes and returns false if any remain. An I/O error surfaces at the next {@link #flush}. */
    synchronized boolean drain() {
        try {
            return writeHeld();
        } catch (IOException _) {
            return false;
        }
    }

    /**
     * Writes the buffers like {@link Socket#flush}, except that small writes are buffered during a hold. Buffered bytes
     * count as written.
     */
    synchronized boolean flush(ByteBuffer... buffers) throws IOException {
        return (holders > 0 && append(buffers)) || (writeHeld() && socket.flush(buffers));
    }

    private boolean append(ByteBuffer... buffers) {
        long moreBytes = 0;
        for (ByteBuffer buffer : buffers) {
            moreBytes += buffer.remaining();
        }
        ByteBuffer all = held;
        if (moreBytes + (all == null ? 0 : all.remaining()) > MAX_BYTES) {
            return false;
        }
        if (all == null) {
            all = ByteBuffer.allocate((int) moreBytes + SPARE_BYTES);
        } else if (all.capacity() - all.remaining() < moreBytes) {
            all = ByteBuffer.allocate(MAX_BYTES).put(all);
        } else {
            all.compact();
        }
        for (ByteBuffer buffer : buffers) {
            all.put(buffer);
        }
        held = all.flip();
        return true;
    }

    private boolean writeHeld() throws IOException {
        ByteBuffer all = held;
        if (all != null && !socket.flush(all)) {
            return false;
        }
        held = null;
        return true;
    }
}
