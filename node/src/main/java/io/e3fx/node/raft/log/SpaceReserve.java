package io.e3fx.node.raft.log;

import io.e3fx.text.Sizes;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.LongSupplier;

/**
 * Fails a snapshot that would leave no space for the next one. A defragmentation needs that space before it can delete
 * anything. The space is checked during the write, because the members of a local cluster write to one disk at once.
 */
final class SpaceReserve extends FilterOutputStream {
    /** A snapshot must leave as much space as it takes, up to this limit. */
    private static final long MAX_RESERVED_BYTES = 64L << 20;

    private static final long CHECK_INTERVAL_BYTES = 1L << 20;

    private final LongSupplier freeBytes;
    private long writtenBytes;
    private long checkedBytes;

    /**
     * Wraps the stream of a snapshot file.
     *
     * @param freeBytes the space that would be free if the snapshot ended now
     */
    SpaceReserve(OutputStream out, LongSupplier freeBytes) {
        super(out);
        this.freeBytes = freeBytes;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
        writtenBytes += length;
        if (writtenBytes - checkedBytes < CHECK_INTERVAL_BYTES) {
            return;
        }
        checkedBytes = writtenBytes;
        long reservedBytes = Math.min(writtenBytes, MAX_RESERVED_BYTES);
        if (freeBytes.getAsLong() < reservedBytes) {
            throw new IOException("it would leave less than " + Sizes.text(reservedBytes) + " of free disk space");
        }
    }
}
