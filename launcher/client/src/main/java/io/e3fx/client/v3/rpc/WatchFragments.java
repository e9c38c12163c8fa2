package io.e3fx.client.v3.rpc;

import com.google.protobuf.WireFormat;
import io.e3fx.messages.WatchResponse;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Splits a large watch response into fragments while it is received, so that the response size limit applies to one
 * event at a time. etcd's own fragmentation is not used, because its CPU time is quadratic in the number of events per
 * fragment. Confined to one thread.
 */
final class WatchFragments {

    /** The target size of a fragment. Protobuf fields are never split, so a fragment may be larger. */
    static final int FRAGMENT_BYTES = 1 << 20;

    private final InputStream body;
    private final long maxFieldBytes;
    private int unreadBytes;

    /**
     * Creates a reader for the watch response in the next {@code lengthBytes} bytes of the stream. It never reads
     * beyond those bytes.
     */
    WatchFragments(InputStream body, int lengthBytes, long maxFieldBytes) {
        this.body = body;
        this.unreadBytes = lengthBytes;
        this.maxFieldBytes = maxFieldBytes;
    }

    boolean hasNext() {
        return unreadBytes > 0;
    }

    /** The next serialized {@link WatchResponse}; all but the last have {@code fragment} set. */
    byte[] next() throws IOException {
        ByteArrayOutputStream fragment = new ByteArrayOutputStream();
        while (hasNext() && fragment.size() < FRAGMENT_BYTES) {
            int tag = (int) copyVarint(fragment);
            long length = switch (WireFormat.getTagWireType(tag)) {
                case WireFormat.WIRETYPE_VARINT -> {
                    var _ = copyVarint(fragment);
                    yield 0;
                }
                case WireFormat.WIRETYPE_LENGTH_DELIMITED -> copyVarint(fragment);
                case WireFormat.WIRETYPE_FIXED32 -> Integer.BYTES;
                case WireFormat.WIRETYPE_FIXED64 -> Long.BYTES;
                default -> throw malformed();
            };
            fragment.writeBytes(read(length));
        }
        WatchResponse.newBuilder().setFragment(hasNext()).build().writeTo(fragment);
        return fragment.toByteArray();
    }

    private long copyVarint(ByteArrayOutputStream fragment) throws IOException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = read(1)[0];
            fragment.write(next);
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw malformed();
    }

    private byte[] read(long length) throws IOException {
        if (length < 0 || length > Math.min(unreadBytes, maxFieldBytes)) {
            throw malformed();
        }
        byte[] bytes = new byte[(int) length];
        if (body.readNBytes(bytes, 0, bytes.length) < length) {
            throw new EOFException("truncated watch response");
        }
        unreadBytes -= bytes.length;
        return bytes;
    }

    private static IOException malformed() {
        return new IOException("malformed watch response");
    }
}
