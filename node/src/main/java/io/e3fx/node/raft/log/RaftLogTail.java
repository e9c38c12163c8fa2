package io.e3fx.node.raft.log;

import io.e3fx.files.AtomicFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * The end of the open file of the log, as a power cut may have left it.
 *
 * <p>Ratis fills its files with zeros beforehand. It takes a last record that was not wholly written for a damaged one, and
 * the member would never start again. Such a record was never forced, hence never acknowledged, and is cut off here. Two
 * signs tell it from damage. Its end is missing: the four bytes of its checksum are zeros, and so is all behind them. Or it
 * has a hole, because disks do not write in order: a sector of zeros, as etcd tells it, and no whole record behind the place
 * where it begins. Anything else is corruption; {@link #damage} says where it is.
 */
final class RaftLogTail {
    /** What each file begins with. Ratis syncs it before it writes the first record. */
    private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);

    private static final int CHECKSUM_BYTES = 4;
    private static final int MAX_LENGTH_BYTES = 5;

    /** A disk writes a sector wholly or not at all. */
    private static final int SECTOR_BYTES = 512;

    /** An entry begins with the number of its field "term". */
    private static final byte FIRST_OF_ENTRY = 8;

    /** Many small records are read by one call of the system. */
    private static final int WINDOW_BYTES = 1 << 16;

    private final FileChannel file;
    private final long end;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowAt;

    private RaftLogTail(FileChannel file) throws IOException {
        this.file = file;
        this.end = endOfContent(file);
    }

    /**
     * Cuts an unfinished last record off the open file of the log below {@code folder}, and forces the file to the disk.
     * Ratis counts all that it reads as forced, also what a killed member had written but not forced.
     *
     * @param folder where Ratis keeps the log; need not exist
     * @return where it was cut, or empty when nothing was
     */
    static Optional<String> repair(Path folder) throws IOException {
        Optional<Path> open = LogFiles.in(folder).open().map(LogFiles.LogFile::path);
        if (open.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> cut = Optional.empty();
        try (FileChannel file = FileChannel.open(open.get(), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            RaftLogTail tail = new RaftLogTail(file);
            OptionalLong unfinished = tail.read().unfinishedAt();
            if (unfinished.isPresent()) {
                tail.zeroFrom(unfinished.getAsLong());
                cut = Optional.of(open.get() + " at byte " + unfinished.getAsLong());
            }
            file.force(true);
        }
        AtomicFile.force(open.get().resolveSibling("."));
        return cut;
    }

    /** Where a file of the log is damaged; empty when it is whole. */
    static OptionalLong damage(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            Content content = new RaftLogTail(file).read();
            return content.damagedAt().isPresent() ? content.damagedAt() : content.unfinishedAt();
        }
    }

    /** Whether a file is empty or all zeros, without even a header. */
    static boolean isBlank(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            return endOfContent(file) == 0;
        }
    }

    /** How many complete entries are in a file of the log; empty when it is corrupt. */
    static OptionalLong entries(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            Content content = new RaftLogTail(file).read();
            return content.damagedAt().isPresent() ? OptionalLong.empty() : OptionalLong.of(content.records());
        }
    }

    /** The term of the last whole entry in a file of the log; empty when there is none. */
    static OptionalLong lastTerm(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            RaftLogTail tail = new RaftLogTail(file);
            OptionalLong last = tail.read().lastAt();
            if (last.isEmpty()) {
                return OptionalLong.empty();
            }
            int length = Math.toIntExact(tail.lengthAt(last.getAsLong()).orElseThrow());
            byte[] record = new byte[length];
            tail.read(last.getAsLong(), length).get(record);
            return OptionalLong.of(LogEntryProto.parseDelimitedFrom(new ByteArrayInputStream(record))
                    .getTerm());
        }
    }

    /**
     * The content of a file.
     *
     * @param records how many are whole, up to the end or to the first that is not
     * @param lastAt where the last of them begins
     * @param unfinishedAt where an unfinished record begins, if it is the last thing in the file
     * @param damagedAt where a damaged record begins
     */
    private record Content(long records, OptionalLong lastAt, OptionalLong unfinishedAt, OptionalLong damagedAt) {
        static final Content EMPTY = new Content(0, OptionalLong.empty(), OptionalLong.empty(), OptionalLong.empty());

        Content withRecord(long position) {
            return new Content(records + 1, OptionalLong.of(position), unfinishedAt, damagedAt);
        }

        /** The same content, ended by a record that is not whole. */
        Content stoppedAt(long position, boolean isUnfinished) {
            return new Content(
                    records,
                    lastAt,
                    isUnfinished ? OptionalLong.of(position) : OptionalLong.empty(),
                    isUnfinished ? OptionalLong.empty() : OptionalLong.of(position));
        }
    }

    private Content read() throws IOException {
        long position = HEADER.length;
        Content content = Content.EMPTY;
        if (end > position && !read(0, HEADER.length).equals(ByteBuffer.wrap(HEADER))) {
            // Ratis would take a zeroed header for an empty file, and delete it.
            return content.stoppedAt(0, false);
        }
        while (position < end) {
            OptionalLong length = lengthAt(position);
            if (length.isEmpty()) {
                // Even the length is not whole; damage would have more behind it.
                return content.stoppedAt(position, end - position < MAX_LENGTH_BYTES || hasHole(position));
            }
            long checksumAt = position + length.getAsLong();
            if (end <= checksumAt) {
                return content.stoppedAt(position, true);
            }
            if (!isWhole(position, length.getAsLong())) {
                return content.stoppedAt(position, hasHole(position));
            }
            content = content.withRecord(position);
            position = checksumAt + CHECKSUM_BYTES;
        }
        return content;
    }

    /** The bytes of a record before its checksum: its length as a base-128 number and what that counts. */
    private OptionalLong lengthAt(long position) throws IOException {
        ByteBuffer bytes = read(position, MAX_LENGTH_BYTES);
        long length = 0;
        for (int i = 0; i < bytes.limit(); i++) {
            int next = bytes.get(i);
            length |= (next & 0x7fL) << (7 * i);
            if (next >= 0) {
                return length > 0 && length <= Integer.MAX_VALUE
                        ? OptionalLong.of(i + 1 + length)
                        : OptionalLong.empty();
            }
        }
        return OptionalLong.empty();
    }

    private boolean isWhole(long position, long length) throws IOException {
        CRC32C checksum = new CRC32C();
        checksum.update(read(position, Math.toIntExact(length)));
        ByteBuffer expected = read(position + length, CHECKSUM_BYTES);
        return expected.limit() == CHECKSUM_BYTES && expected.getInt() == (int) checksum.getValue();
    }

    /** Whether a sector from there on was never written, and no record behind it is whole. */
    private boolean hasHole(long position) throws IOException {
        long sector = (position + SECTOR_BYTES - 1) / SECTOR_BYTES * SECTOR_BYTES;
        while (sector + SECTOR_BYTES <= end) {
            if (read(sector, SECTOR_BYTES).mismatch(ByteBuffer.allocate(SECTOR_BYTES)) < 0) {
                return !hasRecordBehind(position);
            }
            sector += SECTOR_BYTES;
        }
        return false;
    }

    private boolean hasRecordBehind(long position) throws IOException {
        for (long next = position + 1; next + CHECKSUM_BYTES < end; next++) {
            OptionalLong length = lengthAt(next);
            if (length.isPresent()
                    && next + length.getAsLong() + CHECKSUM_BYTES <= end
                    && beginsAsEntry(next)
                    && isWhole(next, length.getAsLong())) {
                return true;
            }
        }
        return false;
    }

    private boolean beginsAsEntry(long position) throws IOException {
        ByteBuffer bytes = read(position, MAX_LENGTH_BYTES + 1);
        while (bytes.get() < 0) {
            // The length goes on.
        }
        return bytes.hasRemaining() && bytes.get() == FIRST_OF_ENTRY;
    }

    private void zeroFrom(long position) throws IOException {
        file.position(position);
        ByteBuffer zeros = ByteBuffer.allocate(Math.toIntExact(end - position));
        while (zeros.hasRemaining()) {
            file.write(zeros);
        }
    }

    /** As many bytes as there are, up to {@code length}; valid until the next call. */
    private ByteBuffer read(long position, int length) throws IOException {
        boolean isThere = windowAt <= position && position + length <= windowAt + window.limit();
        if (!isThere) {
            fill(position, length);
        }
        int from = (int) (position - windowAt);
        return window.slice(from, Math.min(length, window.limit() - from));
    }

    private void fill(long position, int length) throws IOException {
        long wanted = Math.max(length, WINDOW_BYTES);
        int size = (int) Math.min(wanted, Math.max(0, file.size() - position));
        window = ByteBuffer.allocate(size);
        windowAt = position;
        while (window.hasRemaining() && file.read(window, position + window.position()) >= 0) {
            // Until all of it is there.
        }
        window.flip();
    }

    /** The place behind the last byte that is not zero. */
    private static long endOfContent(FileChannel file) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(1 << 16);
        for (long blockEnd = file.size(); blockEnd > 0; blockEnd -= block.capacity()) {
            long start = Math.max(0, blockEnd - block.capacity());
            block.clear().limit((int) (blockEnd - start));
            while (block.hasRemaining() && file.read(block, start + block.position()) >= 0) {
                // Until the block is there.
            }
            for (int i = block.position() - 1; i >= 0; i--) {
                if (block.get(i) != 0) {
                    return start + i + 1;
                }
            }
        }
        return 0;
    }
}
