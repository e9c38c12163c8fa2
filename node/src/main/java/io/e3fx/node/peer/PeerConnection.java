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
 * Carries whole messages on one connection: four bytes of length, one of the kind, eight of the call, then the content. One
 * thread reads; any thread may send, and does not wait for that.
 */
final class PeerConnection implements AutoCloseable {
    /**
     * The system accepts so many bytes, even if the other side reads nothing: {@link PeerSockets} asks for a buffer of four
     * times that.
     */
    private static final int SURELY_TAKEN = 1 << 16;

    private static final int HEADER = Byte.BYTES + Long.BYTES;

    /** A message of up to so many bytes goes out in one piece. */
    private static final int SMALL = 1 << 14;

    private final Closeable connection;
    private final DataInputStream in;
    private final OutputStream out;
    private final int mostBytes;

    // All guarded by the queue.
    private final Deque<Message> queue = new ArrayDeque<>();
    private boolean isWriting;
    private boolean isClosed;

    /** The bytes that were written since the last message of the other side. */
    private int unheardBytes;

    /**
     * One message.
     *
     * @param kind what it is
     * @param call which call it belongs to
     * @param content the rest
     */
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
    record Message(byte kind, long call, byte[] content) {}

    /** The other side sent a message above this member's limit. */
    static final class TooLongException extends IOException {
        private static final long serialVersionUID = 1L;

        TooLongException(int bytes) {
            super("a message of " + bytes + " bytes");
        }
    }

    /**
     * Takes over a connection.
     *
     * @param socket reads and writes, maybe with TLS
     * @param connection the connection itself: closing it ends everything at once, also a write under way
     * @param mostBytes longer messages end it
     */
    PeerConnection(Socket socket, Closeable connection, int mostBytes) throws IOException {
        this.connection = connection;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        this.out = socket.getOutputStream();
        this.mostBytes = mostBytes;
    }

    /**
     * Waits for the next message.
     *
     * @throws IOException when the connection has ended, or the bytes are no message
     */
    Message read() throws IOException {
        int length = in.readInt() - HEADER;
        if (length > mostBytes) {
            throw new TooLongException(length);
        }
        if (length < 0) {
            throw new IOException("invalid message length: " + length);
        }
        byte kind = in.readByte();
        long call = in.readLong();
        byte[] content = new byte[length];
        in.readFully(content);
        synchronized (queue) {
            unheardBytes = 0;
        }
        return new Message(kind, call, content);
    }

    /** Sends a message behind those that were sent before. If the connection ends {@link #read} says so. */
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

    /** Writes the waiting messages; if that may block, on a thread of its own. */
    private void write(boolean mayBlock) {
        try {
            while (true) {
                Message next;
                synchronized (queue) {
                    if (queue.isEmpty()) {
                        isWriting = false;
                        return;
                    }
                    int bytes = HEADER + queue.getFirst().content().length;
                    if (!mayBlock && unheardBytes + bytes > SURELY_TAKEN) {
                        break;
                    }
                    next = queue.removeFirst();
                    unheardBytes += bytes;
                }
                write(next);
            }
            // A virtual thread would need two system calls for each message.
            Thread.ofPlatform().daemon().name("peer-writer").start(() -> write(true));
        } catch (IOException e) {
            close();
        }
    }

    private void write(Message message) throws IOException {
        byte[] content = message.content();
        boolean isSmall = content.length <= SMALL;
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + HEADER + (isSmall ? content.length : 0))
                .putInt(HEADER + content.length)
                .put(message.kind())
                .putLong(message.call());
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
            return; // The connection is gone in any case.
        }
    }
}
