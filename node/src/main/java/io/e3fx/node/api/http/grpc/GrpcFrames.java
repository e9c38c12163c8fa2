package io.e3fx.node.api.http.grpc;

import io.e3fx.node.api.http.BodyMemory;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.RpcLimits;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.CallWire;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import org.eclipse.jetty.io.Content;
import org.jspecify.annotations.Nullable;

/**
 * Splits client input into gRPC messages, each prefixed by a one-byte compression flag and a four-byte length. Not
 * thread-safe; used by one thread at a time.
 */
public final class GrpcFrames {
    public static final int HEAD_BYTES = 5;

    /**
     * The buffer size that a message may use without counting against the shared memory budget. A larger message
     * reserves memory as its bytes arrive.
     */
    private static final int INITIAL_CAPACITY = 8 << 10;

    private final Content.Source source;
    private final Compression compression;
    private final int limit;
    private final BodyMemory memory;
    private final ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
    private byte[] message = new byte[0];
    private int length;
    private long reservedBytes;
    private Content.@Nullable Chunk chunk;

    /** The encoding of messages whose compression flag is set. */
    enum Compression {
        NONE,
        GZIP
    }

    GrpcFrames(Content.Source source, Compression compression, int limit, BodyMemory memory) {
        this.source = source;
        this.compression = compression;
        this.limit = limit;
        this.memory = memory;
    }

    /** Polls for the next message and decompresses it if necessary. */
    CallWire.Inbound<byte[]> next() {
        while (true) {
            Content.Chunk current = chunk;
            if (current == null || (!current.hasRemaining() && !current.isLast())) {
                releaseChunk();
                current = source.read();
                chunk = current;
            }
            if (current == null) {
                return new CallWire.Inbound.Nothing<>();
            }
            if (Content.Chunk.isFailure(current)) {
                return new CallWire.Inbound.Broken<>(current.getFailure());
            }
            while (head.hasRemaining() && current.hasRemaining()) {
                head.put(current.getByteBuffer().get());
            }
            if (isOversized()) {
                return new CallWire.Inbound.Rejected<>(RpcLimits.tooLong(declaredLength(), limit));
            }
            if (!ensureCapacity(current.remaining())) {
                return new CallWire.Inbound.Rejected<>(RpcLimits.NO_CAPACITY);
            }
            if (take(current.getByteBuffer())) {
                return message();
            }
            if (!current.hasRemaining() && current.isLast()) {
                return head.position() == 0
                        ? new CallWire.Inbound.End<>()
                        : new CallWire.Inbound.Rejected<>(new CallStatus(StatusCode.INTERNAL, "unexpected EOF"));
            }
        }
    }

    /** Grows the buffer for the available bytes. Returns false if the shared memory budget is exhausted. */
    private boolean ensureCapacity(int available) {
        int wanted = (int) declaredLength();
        int needed = length + Math.min(wanted - length, available);
        if (needed <= message.length) {
            return true;
        }
        int larger = Math.min(wanted, Math.max(needed, Math.max(INITIAL_CAPACITY, 2 * message.length)));
        long more = larger > INITIAL_CAPACITY ? larger - reservedBytes : 0;
        if (!memory.tryReserve(more)) {
            return false;
        }
        reservedBytes += more;
        message = Arrays.copyOf(message, larger);
        return true;
    }

    /** Consumes the bytes that belong to the current message. Returns true if the message is complete. */
    private boolean take(ByteBuffer bytes) {
        if (head.hasRemaining()) {
            return false;
        }
        int wanted = (int) declaredLength();
        int more = Math.min(wanted - length, bytes.remaining());
        bytes.get(message, length, more);
        length += more;
        return length == wanted;
    }

    /** Returns the length of the current message, or 0 until its prefix has been read. */
    private long declaredLength() {
        return head.hasRemaining() ? 0 : Integer.toUnsignedLong(head.getInt(1));
    }

    private CallWire.Inbound<byte[]> message() {
        byte[] whole = message;
        boolean isCompressed = head.get(0) != 0;
        head.clear();
        releaseMessage();
        if (!isCompressed) {
            return new CallWire.Inbound.Message<>(whole);
        }
        return switch (compression) {
            case GZIP -> decompress(whole);
            case NONE ->
                new CallWire.Inbound.Rejected<>(new CallStatus(
                        StatusCode.INTERNAL, "grpc: compressed flag set with identity or empty encoding"));
        };
    }

    private CallWire.Inbound<byte[]> decompress(byte[] compressed) {
        try (var gzip = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
            byte[] bytes = gzip.readNBytes(limit + 1);
            return bytes.length > limit
                    ? new CallWire.Inbound.Rejected<>(RpcLimits.tooLong(bytes.length, limit))
                    : new CallWire.Inbound.Message<>(bytes);
        } catch (IOException e) {
            return new CallWire.Inbound.Rejected<>(new CallStatus(
                    StatusCode.INTERNAL, "grpc: failed to decompress the received message: " + e.getMessage()));
        }
    }

    private void releaseMessage() {
        message = new byte[0];
        length = 0;
        memory.release(reservedBytes);
        reservedBytes = 0;
    }

    private void releaseChunk() {
        Content.Chunk current = chunk;
        chunk = null;
        if (current != null) {
            current.release();
        }
    }

    /** Whether the current message was rejected because it is too long. */
    boolean isOversized() {
        return declaredLength() > limit;
    }

    /** Releases buffered input that was not consumed. */
    void release() {
        releaseChunk();
        releaseMessage();
    }
}
