package io.e3fx.node.raft.log;

import io.e3fx.files.AtomicFile;
import io.e3fx.node.storage.UnusableDataException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.SizeInBytes;

/**
 * Ratis's log segment files, identified by name: {@code log_FIRST-LAST}, or {@code log_inprogress_FIRST} for the open
 * segment.
 *
 * @param all oldest first
 */
public record LogFiles(Path folder, List<LogFile> all) {
    /** The depth of a segment file below the log folder: {@code folder/GROUP/current/FILE}. */
    private static final int DEPTH = 3;

    /**
     * A log segment.
     *
     * @param lastIndex empty for the open segment
     */
    record LogFile(Path path, long firstIndex, OptionalLong lastIndex) {
        private static final Pattern NAME = Pattern.compile("log_(?:inprogress_(\\d{1,18})|(\\d{1,18})-(\\d{1,18}))");

        static Optional<LogFile> of(Path path) {
            Matcher name = NAME.matcher(path.getFileName().toString());
            if (!name.matches()) {
                return Optional.empty();
            }
            return Optional.of(
                    name.group(1) == null
                            ? new LogFile(
                                    path, Long.parseLong(name.group(2)), OptionalLong.of(Long.parseLong(name.group(3))))
                            : new LogFile(path, Long.parseLong(name.group(1)), OptionalLong.empty()));
        }

        boolean isOpen() {
            return lastIndex.isEmpty();
        }
    }

    /** Lists the segment files under {@code folder}. The folder need not exist. */
    public static LogFiles in(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return new LogFiles(folder, List.of());
        }
        try (Stream<Path> files = Files.walk(folder, DEPTH)) {
            return new LogFiles(
                    folder,
                    files.flatMap(path -> LogFile.of(path).stream())
                            .sorted((one, other) -> Long.compare(one.firstIndex(), other.firstIndex()))
                            .toList());
        }
    }

    /** Returns the size of the largest segment, as an upper bound on the entry size; 0 if there are no segments. */
    public int maxFileBytes() throws IOException {
        long maxBytes = 0;
        for (LogFile file : all) {
            maxBytes = Math.max(maxBytes, Files.size(file.path()));
        }
        return Math.toIntExact(maxBytes);
    }

    /** Returns the segment that Ratis appends to, if any. */
    Optional<LogFile> open() {
        return all.isEmpty() || !all.getLast().isOpen() ? Optional.empty() : Optional.of(all.getLast());
    }

    /**
     * Checks that there is no gap between the newest snapshot and the log. Ratis does not check this, even if the
     * snapshot is missing: it would start, but never apply another entry.
     *
     * @param snapshots the snapshot directory, for the error message
     * @param snapshotIndex the newest snapshot's index, or {@link RaftLog#INVALID_LOG_INDEX} if there is none
     * @throws IOException with a one-line message if entries are missing
     */
    void checkStart(Path snapshots, long snapshotIndex) throws IOException {
        if (!all.isEmpty() && all.getFirst().firstIndex() > snapshotIndex + 1) {
            String snapshot = snapshotIndex == RaftLog.INVALID_LOG_INDEX
                    ? "there is no snapshot in " + snapshots
                    : "the newest snapshot in " + snapshots + " ends with entry " + snapshotIndex;
            throw new UnusableDataException(
                    "this member cannot start because entries are missing: " + snapshot + ", and the log in " + folder
                            + " begins with entry " + all.getFirst().firstIndex()
                            + ". Restore the snapshots, or remove the member and add it again with an empty data directory");
        }
    }

    /**
     * Returns how far the log continues after the snapshot without a gap. Counts the entries in each segment instead of
     * trusting the segment's file name.
     *
     * @return the index of the last readable entry, or {@link RaftLog#INVALID_LOG_INDEX} if there are no segments to
     *     read. It is lower than {@code snapshotIndex} if the log ends before the snapshot.
     * @throws IOException with a one-line message if a segment is corrupt
     */
    long lastReadableIndex(long snapshotIndex) throws IOException {
        long lastIndex = RaftLog.INVALID_LOG_INDEX;
        for (LogFile file : all) {
            if (file.firstIndex() > Math.max(lastIndex, snapshotIndex) + 1) {
                break;
            }
            if (file.lastIndex().orElse(Long.MAX_VALUE) >= snapshotIndex) {
                OptionalLong entries = RaftLogTail.entryCount(file.path());
                if (entries.isEmpty()) {
                    throw new UnusableDataException(corruption().orElseThrow());
                }
                lastIndex = file.firstIndex() + entries.getAsLong() - 1;
            }
        }
        return lastIndex;
    }

    /**
     * Deletes the log if it ends before the snapshot, and returns whether it did. Such a log remains if the member
     * crashes just after installing a leader's snapshot. Ratis would append new entries to it, and then fail on the gap
     * between the old and new indexes.
     */
    boolean deleteIfSuperseded(long snapshotIndex) throws IOException {
        if (all.isEmpty() || all.getLast().firstIndex() > snapshotIndex) {
            return false;
        }
        OptionalLong last = lastIndex();
        if (last.isEmpty() || last.getAsLong() >= snapshotIndex) {
            return false;
        }
        for (LogFile file : all) {
            Files.delete(file.path()); // Delete the oldest first, so that a crash leaves no gap.
        }
        AtomicFile.sync(all.getFirst().path().resolveSibling("."));
        return true;
    }

    /**
     * Reduces all entries, oldest first, to one value with {@code step}. Ratis must not be running.
     *
     * @throws IOException with a one-line message if the log is corrupt
     */
    public <T> T fold(T initial, int maxEntryBytes, BiFunction<T, LogEntryProto, T> step) throws IOException {
        Optional<String> corruption = corruption();
        if (corruption.isPresent()) {
            throw new UnusableDataException(corruption.get());
        }
        T result = initial;
        for (LogFile file : all) {
            if (RaftLogTail.isBlank(file.path())) {
                continue;
            }
            List<LogEntryProto> entries = new ArrayList<>();
            LogSegment.readSegmentFile(
                    file.path().toFile(),
                    LogSegmentPath.matchLogSegment(file.path()).getStartEnd(),
                    SizeInBytes.valueOf(maxEntryBytes),
                    CorruptionPolicy.EXCEPTION,
                    null,
                    entries::add);
            for (LogEntryProto entry : entries) {
                result = step.apply(result, entry);
            }
        }
        return result;
    }

    /** Returns a one-line message that locates the first corruption, or empty if all segments are intact. */
    public Optional<String> corruption() throws IOException {
        for (LogFile file : all) {
            OptionalLong position = RaftLogTail.corruptionOffset(file.path());
            if (position.isPresent()) {
                return Optional.of("the Raft log is corrupt: " + file.path() + " at byte " + position.getAsLong()
                        + ". Restore the data directory, or remove the member and add it again with an empty one");
            }
        }
        return Optional.empty();
    }

    /** Returns the term of the last entry, or empty if the log is empty. */
    OptionalLong lastTerm() throws IOException {
        for (LogFile file : all.reversed()) {
            OptionalLong term = RaftLogTail.lastTerm(file.path());
            if (term.isPresent()) {
                return term;
            }
        }
        return OptionalLong.empty();
    }

    /**
     * Returns the index of the last entry, or empty if the open segment is corrupt. Reporting the corruption is left to
     * Ratis.
     */
    private OptionalLong lastIndex() throws IOException {
        LogFile last = all.getLast();
        if (!last.isOpen()) {
            return last.lastIndex();
        }
        OptionalLong entries = RaftLogTail.entryCount(last.path());
        return entries.isEmpty() ? OptionalLong.empty() : OptionalLong.of(last.firstIndex() + entries.getAsLong() - 1);
    }
}
