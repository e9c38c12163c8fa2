package io.e3fx.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A file {@code SEQUENCE-FIRSTINDEX.wal} of etcd's WAL. It is a series of frames, each a length and a padded
 * {@code walpb.Record}, followed by zeros. Confined to one thread.
 *
 * <p>A zeroed sector makes the rest of the segment unreadable.
 */
final class WalSegment {
    static final Pattern NAME = Pattern.compile("[0-9a-f]{16}-[0-7][0-9a-f]{15}\\.wal");

    private static final int WINDOW_BYTES = 1 << 20;
    private static final int MAX_RECORD_BYTES = 1 << 30;

    private final Path path;
    private final long length;
    private ByteString window = ByteString.EMPTY;
    private long windowStart;

    /** A record, and the offset of the frame after it. */
    record Frame(ByteString record, long next) {}

    WalSegment(Path path) throws IOException {
        this.path = path;
        length = Files.size(path);
    }

    String name() {
        return String.valueOf(path.getFileName());
    }

    long length() {
        return length;
    }

    /** Returns one more than the index of the last entry that was written before this segment; 0 for the first. */
    long firstIndex() {
        return Long.parseLong(name().substring(17, 33), 16);
    }

    /** Returns the frame at the offset; empty if its length is zero or impossible. */
    Optional<Frame> frame(long offset) throws IOException {
        if (offset + Long.BYTES > length) {
            return Optional.empty();
        }
        long header = read(offset, Long.BYTES)
                .asReadOnlyByteBuffer()
                .order(ByteOrder.LITTLE_ENDIAN)
                .getLong();
        // The low seven bytes hold the record's length. If it needs padding, the top byte is 0x80 plus the padding.
        long bytes = header & ~(0xffL << 56);
        long padding = -bytes & 7;
        long end = offset + Long.BYTES + bytes;
        boolean isValid = bytes > 0
                && bytes <= MAX_RECORD_BYTES
                && header >>> 56 == (padding == 0 ? 0 : 0x80 | padding)
                && end <= length;
        return isValid
                ? Optional.of(new Frame(read(offset + Long.BYTES, (int) bytes), end + padding))
                : Optional.empty();
    }

    boolean hasOnlyZerosFrom(long offset) throws IOException {
        byte[] zeros = new byte[WINDOW_BYTES];
        for (long at = offset; at < length; at += WINDOW_BYTES) {
            byte[] part = read(at, (int) Math.min(WINDOW_BYTES, length - at)).toByteArray();
            if (!Arrays.equals(part, 0, part.length, zeros, 0, part.length)) {
                return false;
            }
        }
        return true;
    }

    /** Frees the buffer. The segment stays readable. */
    void release() {
        window = ByteString.EMPTY;
    }

    /** Reads through an aligned window, so that neighbouring records cost no system call, in either direction. */
    private ByteString read(long offset, int count) throws IOException {
        if (offset < windowStart || offset + count > windowStart + window.size()) {
            long start = offset - offset % (count > WINDOW_BYTES / 4 ? 1 : WINDOW_BYTES);
            long end = Math.min(length, Math.max(offset + count, start + WINDOW_BYTES + WINDOW_BYTES / 4));
            byte[] bytes = new byte[(int) (end - start)];
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
                file.seek(start);
                file.readFully(bytes);
            } catch (EOFException _) {
                throw DatabaseFile.changed();
            }
            window = UnsafeByteOperations.unsafeWrap(bytes);
            windowStart = start;
        }
        int from = (int) (offset - windowStart);
        return window.substring(from, from + count);
    }
}
