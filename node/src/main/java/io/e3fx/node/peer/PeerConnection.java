package io.e3fx.node.peer;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A connection that carries framed messages: length (4 bytes), kind (1 byte), call ID (8 bytes), payload. One thread
 * reads; any thread may send without blocking.
 */
final class PeerConnection implements AutoCloseable {
    /**
     * The number of bytes that can be written without blocking, even if the peer is not reading. {@link PeerSockets}
     * requests a send buffer four times this size.
     */
    private static final int MAX_NON_BLOCKING_BYTES = 1 << 16;

    private static final int HEADER_BYTES = Byte.BYTES + Long.BYTES;

    /** Messages up to this size are sent in a single write. */
    private static final int SMALL_MESSAGE_BYTES = 1 << 14;

    private final Closeable connection;
    private final DataInputStream in;
    private final OutputStream out;
    private final int maxBytes;

    // The following fields are guarded by the queue's lock.
    private final Deque<Message> queue = new ArrayDeque<>();
    private boolean isWriting;
    private boolean isClosed;

    /** The bytes written since the last message was received. */
    private int unacknowledgedBytes;

    @SuppressWarnings("ArrayRecordComponent") // Messages are never compared.
    record Message(byte kind, long callId, byte[] content) {}

    /** The other side sent a message above this member's limit. */
    static final class TooLongException extends IOException {
        TooLongException(int bytes) {
            super("a message of " + bytes + " bytes");
        }
    }

    /**
     * Takes ownership of a connection.
     *
     * @param socket used for I/O; may be a TLS socket
     * @param connection the underlying connection; closing it also aborts a write in progress
     * @param maxBytes the maximum size of an incoming message
     */
    PeerConnection(Socket socket, Closeable connection, int maxBytes) throws IOException {
        this.connection = connection;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        this.out = socket.getOutputStream();
        this.maxBytes = maxBytes;
    }

    /**
     * Blocks until the next message arrives.
     *
     * @throws IOException if the connection is closed or the frame is invalid
     */
    Message read() throws IOException {
        int length = in.readInt() - HEADER_BYTES;
        if (length > maxBytes) {
            throw new TooLongException(length);
        }
        if (length < 0) {
            throw new IOException("invalid message length: " + length);
        }
        byte kind = in.readByte();
        long callId = in.readLong();
        byte[] content = new byte[length];
        in.readFully(content);
        synchronized (queue) {
            unacknowledgedBytes = 0;
        }
        return new Message(kind, callId, content);
    }

    /** Sends a message after all earlier ones. Connection failures are reported by {@link #read}. */
    void send(Message message) {
        synchronized (queue) {
            if (isClosed) {
                return;
            }
            queue.add(message);
            if (isWriting) {
                return;
            }
            isWriting = true;
        }
        write(false);
    }

    /** Writes the queued messages, switching to a separate thread if the write could block. */
    private void write(boolean mayBlock) {
        try {
            while (true) {
                Message next;
                synchronized (queue) {
                    if (queue.isEmpty()) {
                        isWriting = false;
                        return;
                    }
                    int bytes = HEADER_BYTES + queue.getFirst().content().length;
                    if (!mayBlock && unacknowledgedBytes + bytes > MAX_NON_BLOCKING_BYTES) {
                        break;
                    }
                    next = queue.removeFirst();
                    unacknowledgedBytes += bytes;
                }
                write(next);
            }
            // The next write could block, so continue on a new thread. It is a platform thread, because a virtual
            // thread would need two system calls for each message.
            Thread.ofPlatform().daemon().name("peer-writer").start(() -> write(true));
        } catch (IOException e) {
            close();
        }
    }

    private void write(Message message) throws IOException {
        byte[] content = message.content();
        boolean isSmall = content.length <= SMALL_MESSAGE_BYTES;
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + HEADER_BYTES + (isSmall ? content.length : 0))
                .putInt(HEADER_BYTES + content.length)
                .put(message.kind())
                .putLong(message.callId());
        if (isSmall) {
            out.write(bytes.put(content).array());
        } else {
            out.write(bytes.array());
            out.write(content);
        }
    }

    boolean isOpen() {
        synchronized (queue) {
            return !isClosed;
        }
    }

    @Override
    public void close() {
        synchronized (queue) {
            isClosed = true;
            queue.clear();
        }
        try {
            connection.close();
        } catch (IOException e) {
            return; // Ignore the error: the connection is gone anyway.
        }
    }
}
