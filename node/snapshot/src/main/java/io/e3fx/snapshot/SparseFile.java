package io.e3fx.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;

/**
 * Expands a tar entry in the sparse format 1.0, which bsdtar and {@code tar --format=posix} write. Commons Compress 1.28
 * rejects such a file from 2 GiB on, and misreads one whose map ends at a block boundary.
 */
final class SparseFile extends InputStream {
    private static final int BLOCK_BYTES = 512;

    /** A range of the file that is stored in the archive. */
    private record Part(long from, long to) {}

    private final InputStream stored;
    private final long fileBytes;
    private final Queue<Part> parts = new ArrayDeque<>();
    private long mapBytes;
    private long position;

    /** Reads the map at the start of the entry: the number of parts, and the offset and length of each. */
    SparseFile(InputStream stored, long storedBytes, long fileBytes) throws IOException {
        this.stored = stored;
        this.fileBytes = fileBytes;
        long end = 0;
        long dataBytes = 0;
        for (long left = readNumber(); left > 0; left--) {
            long from = readNumber();
            long bytes = readNumber();
            if (from < end || bytes > fileBytes - from) {
                throw new IOException("a sparse part is out of range");
            }
            end = from + bytes;
            dataBytes += bytes;
            if (bytes > 0) {
                parts.add(new Part(from, end));
            }
        }
        int paddingBytes = stored.readNBytes(Math.floorMod(-mapBytes, BLOCK_BYTES)).length;
        if (mapBytes + paddingBytes + dataBytes != storedBytes) {
            throw new IOException("the sparse map does not match the entry's size");
        }
    }

    private long readNumber() throws IOException {
        for (long number = 0; ; ) {
            int next = stored.read();
            mapBytes++;
            if (next == '\n') {
                return number;
            }
            if (next < '0' || next > '9' || number >= Long.MAX_VALUE / 10) {
                throw new IOException("the sparse map has an invalid number");
            }
            number = 10 * number + next - '0';
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int count) throws IOException {
        if (position == fileBytes) {
            return count == 0 ? 0 : -1;
        }
        Part part = parts.isEmpty() ? new Part(fileBytes, fileBytes) : parts.element();
        int done;
        if (position < part.from()) {
            done = (int) Math.min(count, part.from() - position);
            Arrays.fill(bytes, offset, offset + done, (byte) 0);
        } else {
            done = stored.readNBytes(bytes, offset, (int) Math.min(count, part.to() - position));
        }
        position += done;
        if (position == part.to()) {
            parts.poll();
        }
        return done;
    }
}
