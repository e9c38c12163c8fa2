package io.e3fx.node.api.http.rpc;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** The encoding of a response, computed as it is read. It can be read only once. */
public sealed interface LazyBytes {
    /** The size of the largest message that is encoded in one step. Larger messages are encoded field by field. */
    int MAX_STEP_BYTES = 6 << 10;

    /** Bytes that are already computed. */
    record Literal(ByteString bytes) implements LazyBytes {}

    /** The concatenation of parts that are computed one at a time. */
    record Sequence(Iterator<LazyBytes> parts) implements LazyBytes {}

    static LazyBytes of(String text) {
        return new Literal(ByteString.copyFromUtf8(text));
    }

    static LazyBytes concat(LazyBytes... parts) {
        return new Sequence(List.of(parts).iterator());
    }

    static LazyBytes concat(Stream<LazyBytes> parts) {
        return new Sequence(parts.iterator());
    }

    /** Consumes all bytes and returns the byte count. */
    default long count() {
        Reader reader = new Reader(this, MAX_STEP_BYTES);
        long bytes = 0;
        for (ByteBuffer piece = reader.next(); piece.hasRemaining(); piece = reader.next()) {
            bytes += piece.remaining();
        }
        return bytes;
    }

    /** Reads the bytes in pieces. Confined to one thread at a time. */
    final class Reader {
        private final Deque<Iterator<LazyBytes>> open = new ArrayDeque<>();
        private final ByteBuffer piece;
        private ByteString current = ByteString.EMPTY;

        public Reader(LazyBytes bytes, int maxPieceBytes) {
            open.add(List.of(bytes).iterator());
            piece = ByteBuffer.allocate(maxPieceBytes);
        }

        /** Returns the next piece, which is valid until the next call. Returns an empty buffer at the end. */
        public ByteBuffer next() {
            piece.clear();
            while (piece.hasRemaining() && advance()) {
                int length = Math.min(current.size(), piece.remaining());
                current.substring(0, length).copyTo(piece);
                current = current.substring(length);
            }
            return piece.flip();
        }

        private boolean advance() {
            while (current.isEmpty() && !open.isEmpty()) {
                if (!open.getLast().hasNext()) {
                    open.removeLast();
                    continue;
                }
                switch (open.getLast().next()) {
                    case Literal(var bytes) -> current = bytes;
                    case Sequence(var parts) -> open.addLast(parts);
                }
            }
            return !current.isEmpty();
        }
    }
}
