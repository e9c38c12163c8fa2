package io.e3fx.node.raft.log;

import io.e3fx.files.AtomicFile;
import io.e3fx.node.raft.settings.RaftSettings;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code member/applied-index}, which is used to detect lost log entries. It holds the index of the last entry
 * that this member applied from its log. That entry is committed and synced, so it must be in the log even after a
 * crash. The log itself cannot reveal a loss, because an emptied segment looks like a segment that was still being
 * created.
 *
 * <p>The index is overwritten in place without a sync. After a power failure it may be out of date or unreadable, which
 * only weakens the check. The index is followed by a checksum: the index XOR the data directory's ID. Thread-safe.
 */
public final class AppliedIndexFile implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(AppliedIndexFile.class);
    private static final int FILE_BYTES = 2 * Long.BYTES;

    private final Path path;
    private final long dataId;
    private OptionalLong raftIndex = OptionalLong.empty();
    private boolean isWritable = true;

    /** This is a RandomAccessFile because an interrupt would close a FileChannel. */
    private @Nullable RandomAccessFile file;

    /**
     * Reads a member's applied-index file, if it exists. The first call to {@link #advance} opens the file for writing.
     */
    public static AppliedIndexFile of(RaftSettings settings) throws IOException {
        return new AppliedIndexFile(
                settings.storage().peers().resolveSibling("applied-index"),
                settings.self().dataId().value());
    }

    /**
     * Reads the file at {@code path}, if it exists. A file that belongs to another data directory is treated as
     * unreadable.
     */
    public AppliedIndexFile(Path path, long dataId) throws IOException {
        this.path = path;
        this.dataId = dataId;
        if (Files.exists(path)) {
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(path));
            boolean isValid = bytes.limit() == FILE_BYTES && (bytes.getLong(0) ^ bytes.getLong(Long.BYTES)) == dataId;
            raftIndex = OptionalLong.of(isValid ? bytes.getLong(0) : RaftLog.INVALID_LOG_INDEX);
        }
    }

    /**
     * Returns the recorded index, or {@link RaftLog#INVALID_LOG_INDEX} if the file was reset or is unreadable. Returns
     * empty if the file does not exist, as in a data directory of an earlier release.
     */
    public synchronized OptionalLong raftIndex() {
        return raftIndex;
    }

    /**
     * Records the index of an applied entry, unless a higher index is already recorded. If the write fails, the file
     * keeps an older index, which only weakens the check for lost entries.
     */
    public synchronized void advance(long appliedIndex) {
        if (!isWritable || appliedIndex <= raftIndex.orElse(RaftLog.INVALID_LOG_INDEX)) {
            return;
        }
        try {
            write(appliedIndex);
        } catch (IOException e) {
            isWritable = false;
            log.warn("cannot write {}, so a loss of later log entries will not be detected: {}", path, e.toString());
        }
    }

    /** Clears the index and syncs the file. Called before a snapshot replaces the log. */
    public synchronized void reset() throws IOException {
        write(RaftLog.INVALID_LOG_INDEX);
        AtomicFile.sync(path);
    }

    private void write(long index) throws IOException {
        if (file == null) {
            file = new RandomAccessFile(path.toFile(), "rw");
            file.setLength(FILE_BYTES);
        }
        file.seek(0);
        file.write(ByteBuffer.allocate(FILE_BYTES)
                .putLong(index)
                .putLong(index ^ dataId)
                .array());
        raftIndex = OptionalLong.of(index);
    }

    @Override
    public synchronized void close() throws IOException {
        isWritable = false;
        if (file != null) {
            file.close();
        }
    }
}
