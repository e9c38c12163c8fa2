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
 * Repairs a torn write at the end of the open log segment after a power failure.
 *
 * <p>Ratis treats a partially written last record as corruption, so without this repair the member could never start
 * again. Such a record was never synced or acknowledged, and can be truncated.
 *
 * <p>Ratis preallocates segments with zeros, so a record is torn if its checksum and everything after it are zeros.
 * Because disks reorder writes, a record is also torn if it contains an all-zero sector and no valid record follows;
 * etcd looks for such sectors too. Any other invalid record is corruption, which {@link #corruptionOffset} locates.
 */
final class RaftLogTail {
    /** The segment header, which Ratis syncs before it writes the first record. */
    private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);

    private static final int CHECKSUM_BYTES = 4;
    private static final int MAX_LENGTH_BYTES = 5;

    /** The unit that a disk writes atomically. A torn write leaves whole sectors unwritten. */
    private static final int SECTOR_BYTES = 512;

    /** The protobuf tag of the "term" field, with which every entry starts. */
    private static final byte TERM_FIELD_TAG = 8;

    /** The size of the read buffer. Buffering avoids a system call per record. */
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
     * Truncates a torn last record in the open segment and syncs the file. The sync is needed because Ratis assumes
     * that everything it reads is durable, including data that a killed process wrote but did not sync.
     *
     * @param folder the log directory; need not exist
     * @return the location of the truncation, or empty if none was needed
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
        AtomicFile.sync(open.get().resolveSibling("."));
        return cut;
    }

    /** Returns the offset of the first invalid record, or empty if the segment is intact. */
    static OptionalLong corruptionOffset(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            Content content = new RaftLogTail(file).read();
            return content.corruptAt().isPresent() ? content.corruptAt() : content.unfinishedAt();
        }
    }

    /** Whether a file is empty or all zeros, without even a header. */
    static boolean isBlank(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            return endOfContent(file) == 0;
        }
    }

    /** Returns the number of complete entries in a segment, or empty if the segment is corrupt. */
    static OptionalLong entryCount(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            Content content = new RaftLogTail(file).read();
            return content.corruptAt().isPresent() ? OptionalLong.empty() : OptionalLong.of(content.records());
        }
    }

    /** Returns the term of a segment's last valid entry, if any. */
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
     * The result of scanning a segment.
     *
     * @param records the number of leading valid records
     * @param lastAt the offset of the last of these records
     * @param unfinishedAt the offset of a torn record at the end of the file
     * @param corruptAt the offset of a corrupt record
     */
    private record Content(long records, OptionalLong lastAt, OptionalLong unfinishedAt, OptionalLong corruptAt) {
        static final Content EMPTY = new Content(0, OptionalLong.empty(), OptionalLong.empty(), OptionalLong.empty());

        Content withRecord(long position) {
            return new Content(records + 1, OptionalLong.of(position), unfinishedAt, corruptAt);
        }

        /** Returns a copy that ends with a torn or corrupt record at {@code position}. */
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
            // The header is invalid, so report corruption. If it were zeroed and left to Ratis, Ratis would treat the
            // segment as empty and delete it.
            return content.stoppedAt(0, false);
        }
        while (position < end) {
            OptionalLong length = lengthAt(position);
            if (length.isEmpty()) {
                // The length prefix is invalid. Treat this as a torn write if the data ends within the prefix, or if
                // hasHole finds an unwritten sector. Otherwise it is corruption.
                return content.stoppedAt(position, end - position < MAX_LENGTH_BYTES || hasHole(position));
            }
            long checksumAt = position + length.getAsLong();
            if (end <= checksumAt) {
                return content.stoppedAt(position, true);
            }
            if (!hasValidChecksum(position, length.getAsLong())) {
                return content.stoppedAt(position, hasHole(position));
            }
            content = content.withRecord(position);
            position = checksumAt + CHECKSUM_BYTES;
        }
        return content;
    }

    /** Returns a record's size without its checksum: the varint length prefix plus the payload. */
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

    private boolean hasValidChecksum(long position, long length) throws IOException {
        CRC32C checksum = new CRC32C();
        checksum.update(read(position, Math.toIntExact(length)));
        ByteBuffer expected = read(position + length, CHECKSUM_BYTES);
        return expected.limit() == CHECKSUM_BYTES && expected.getInt() == (int) checksum.getValue();
    }

    /**
     * Whether the data from {@code position} on looks like a torn write: it contains an all-zero sector and no further
     * valid record.
     */
    private boolean hasHole(long position) throws IOException {
        long sector = (position + SECTOR_BYTES - 1) / SECTOR_BYTES * SECTOR_BYTES;
        while (sector + SECTOR_BYTES <= end) {
            if (read(sector, SECTOR_BYTES).mismatch(ByteBuffer.allocate(SECTOR_BYTES)) < 0) {
                return !hasRecordAfter(position);
            }
            sector += SECTOR_BYTES;
        }
        return false;
    }

    private boolean hasRecordAfter(long position) throws IOException {
        for (long next = position + 1; next + CHECKSUM_BYTES < end; next++) {
            OptionalLong length = lengthAt(next);
            if (length.isPresent()
                    && next + length.getAsLong() + CHECKSUM_BYTES <= end
                    && beginsAsEntry(next)
                    && hasValidChecksum(next, length.getAsLong())) {
                return true;
            }
        }
        return false;
    }

    private boolean beginsAsEntry(long position) throws IOException {
        ByteBuffer bytes = read(position, MAX_LENGTH_BYTES + 1);
        while (bytes.get() < 0) {
            // Skip the varint length prefix.
        }
        return bytes.hasRemaining() && bytes.get() == TERM_FIELD_TAG;
    }

    private void zeroFrom(long position) throws IOException {
        file.position(position);
        ByteBuffer zeros = ByteBuffer.allocate(Math.toIntExact(end - position));
        while (zeros.hasRemaining()) {
            file.write(zeros);
        }
    }

    /** Reads up to {@code length} bytes. The buffer is valid until the next call. */
    private ByteBuffer read(long position, int length) throws IOException {
        boolean isBuffered = windowAt <= position && position + length <= windowAt + window.limit();
        if (!isBuffered) {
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
            // Read until the buffer is full.
        }
        window.flip();
    }

    /** Returns the offset after the last non-zero byte. */
    private static long endOfContent(FileChannel file) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(1 << 16);
        for (long blockEnd = file.size(); blockEnd > 0; blockEnd -= block.capacity()) {
            long start = Math.max(0, blockEnd - block.capacity());
            block.clear().limit((int) (blockEnd - start));
            while (block.hasRemaining() && file.read(block, start + block.position()) >= 0) {
                // Read until the block is full.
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
