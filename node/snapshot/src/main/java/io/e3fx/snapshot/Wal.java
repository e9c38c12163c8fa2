package io.e3fx.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The verified contents of etcd's write-ahead log. Damage, and a database that the member received from its leader,
 * divide the log into {@link WalRun runs}. Confined to one thread.
 */
public final class Wal {
    private static final int METADATA = 1;
    private static final int ENTRY = 2;
    private static final int STATE = 3;
    private static final int CHECKSUM = 4;
    private static final int SNAPSHOT = 5;

    /** The checksum does not cover a record's type. A state that is read as another type has a member ID as its term. */
    private static final long MAX_TERM = 1L << 40;

    /** A record without a readable checksum also invalidates the next one. More than that is not a series of frames. */
    private static final int MAX_INVALID_IN_A_ROW = 2;

    private static final int MAX_DAMAGE = 20;

    private final List<WalSegment> segments = new ArrayList<>();
    private final List<WalRun> runs = new ArrayList<>();
    private final List<Damage> damage = new ArrayList<>();

    /** The running checksum of all records' data, across segments. */
    private final CRC32C checksum = new CRC32C();

    private long memberId;
    private long clusterId;
    private boolean isRestored;
    private long highestCommit;

    /** Whether a record may have been lost since the last entry. */
    private boolean isBroken;

    private Wal() {}

    /** Returns the segments in a folder, in order; none if the folder does not exist. */
    public static List<Path> files(Path folder) throws IOException {
        if (Files.notExists(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> WalSegment.NAME
                            .matcher(String.valueOf(file.getFileName()))
                            .matches())
                    .sorted()
                    .toList();
        }
    }

    /** Reads and verifies all segments. Invalid content is reported by {@link #damage}, not by an exception. */
    public static Wal read(Path folder, DoubleConsumer progress) throws IOException, InterruptedException {
        Wal wal = new Wal();
        List<Path> files = files(folder);
        for (Path file : files) {
            WalSegment segment = new WalSegment(file);
            wal.segments.add(segment);
            wal.scan(segment, wal.segments.size() == files.size());
            segment.release();
            progress.accept((double) wal.segments.size() / files.size());
        }
        return wal;
    }

    public boolean isMissing() {
        return segments.isEmpty();
    }

    public List<Damage> damage() {
        return List.copyOf(damage);
    }

    public List<WalRun> runs() {
        return List.copyOf(runs);
    }

    /** The ID of the member that wrote the log; 0 if unknown. */
    public long memberId() {
        return memberId;
    }

    /** The ID of its cluster; 0 if unknown. */
    public long clusterId() {
        return clusterId;
    }

    /** Whether {@code etcdutl snapshot restore} started the log, so that its first entry follows a full database. */
    public boolean isRestored() {
        return isRestored;
    }

    /** Returns the run that continues a database whose last applied entry has this index. */
    public Optional<WalRun> runAfter(long index) {
        return runs.reversed().stream()
                .filter(run -> run.firstIndex() <= index + 1 && index <= run.lastIndex())
                .findFirst();
    }

    /** Whether the log provably has no entry after the run. */
    public boolean endsWith(WalRun run) {
        return !isBroken && run.equals(runs.getLast()) && highestCommit <= run.lastIndex();
    }

    private void scan(WalSegment segment, boolean isLast) throws IOException, InterruptedException {
        if (runs.isEmpty() && segment.firstIndex() > 0) {
            startRun(segment.firstIndex());
        }
        long offset = 0;
        int invalidInARow = 0;
        for (var frame = segment.frame(offset); frame.isPresent(); frame = segment.frame(offset)) {
            DatabaseFile.checkInterrupted();
            if (accept(frame.get().record(), offset)) {
                invalidInARow = 0;
            } else if (invalidInARow++ == 0) {
                reportInvalid(
                        segment,
                        offset,
                        isLast && segment.hasOnlyZerosFrom(frame.get().next()));
            } else if (invalidInARow > MAX_INVALID_IN_A_ROW) {
                return;
            }
            offset = frame.get().next();
        }
        if (invalidInARow > 0) {
            return;
        }
        if (!segment.hasOnlyZerosFrom(offset)) {
            report(segment, "nothing from byte " + offset + " on is readable");
        } else if (offset == 0) {
            report(segment, "it has no records");
        } else if (isLast && offset + Long.BYTES > segment.length()) {
            // etcd preallocates a segment, and truncates it only when it starts the next one.
            report(segment, "it ends without preallocated space, so it may be truncated, or the next segment missing");
        }
    }

    private void reportInvalid(WalSegment segment, long offset, boolean isAtEnd) {
        report(
                segment,
                isAtEnd
                        ? "its last record, at byte " + offset + ", is invalid, as after an interrupted write"
                        : offset == 0
                                ? "it does not continue the previous segment"
                                : "the record at byte " + offset + " is invalid");
    }

    private void report(WalSegment segment, String detail) {
        isBroken = true;
        if (damage.size() < MAX_DAMAGE) {
            damage.add(new Damage(segment.name(), detail));
        }
    }

    /** Adds a record to the log, and returns whether it is valid. */
    private boolean accept(ByteString bytes, long offset) throws IOException {
        try {
            Fields record = Fields.parse(bytes);
            checksum.update(record.bytes(3).asReadOnlyByteBuffer());
            boolean matches = checksum.getValue() == record.number(2);
            if (!matches) {
                continueFrom((int) record.number(2));
            }
            if (offset == 0) {
                // The segments before the first have been purged, so its starting value cannot be verified.
                return record.number(1) == CHECKSUM && (matches || segments.size() == 1);
            }
            return matches && accept(record.number(1), Fields.parse(record.bytes(3)), offset);
        } catch (InvalidProtocolBufferException _) {
            return false;
        }
    }

    private boolean accept(long type, Fields data, long offset) {
        if (type == ENTRY && isTerm(data.number(2)) && data.number(3) > 0) {
            addEntry(WalRun.entry(data), offset);
        } else if (type == STATE && isState(data)) {
            addCommit(data.number(3));
        } else if (type == SNAPSHOT && isSnapshot(data)) {
            addSnapshot(data.number(1), data.number(2));
        } else if (type == METADATA
                && data.all().size() == 2
                && data.hasNumber(1)
                && data.hasNumber(2)
                && memberId == 0) {
            memberId = data.number(1);
            clusterId = data.number(2);
        } else {
            return type == METADATA && data.number(1) == memberId && data.number(2) == clusterId;
        }
        return true;
    }

    /** The fields are term, vote and commit. Since etcd 3.7, a writer may omit any field that is 0. */
    private static boolean isState(Fields data) {
        boolean hasOnlyNumbers = data.all().stream().allMatch(Fields.Field::isNumber);
        return hasOnlyNumbers && isTerm(data.number(1)) && (data.hasNumber(3) || !isTerm(data.number(2)));
    }

    /** The fields are index, term and the members. */
    private static boolean isSnapshot(Fields data) {
        boolean isInitial = data.number(1) == 0 && data.number(2) == 0;
        return !data.hasNumber(3) && (isInitial || isTerm(data.number(2)));
    }

    private static boolean isTerm(long number) {
        return number > 0 && number < MAX_TERM;
    }

    /**
     * An index that appears again replaces that entry and all later ones. A lost record may have done so too, unless the
     * entries around it have the same term, and so come from one leader's log.
     */
    private void addEntry(WalRun.Entry entry, long offset) {
        long index = entry.index();
        boolean continues = !runs.isEmpty()
                && index >= runs.getLast().firstIndex()
                && index <= runs.getLast().lastIndex() + 1
                && (!isBroken
                        || (runs.getLast().contains(index - 1) && runs.getLast().term(index - 1) == entry.term()));
        if (!continues) {
            startRun(index);
        }
        runs.getLast().truncate(index);
        runs.getLast().add(entry, segments.size() - 1, offset);
        isBroken = false;
    }

    private void addCommit(long index) {
        highestCommit = Math.max(highestCommit, index);
        if (!isBroken && !runs.isEmpty() && index <= runs.getLast().lastIndex()) {
            runs.getLast().commit(index);
        }
    }

    /** A snapshot that the log does not contain came from the leader, and replaces the log. */
    private void addSnapshot(long index, long term) {
        isRestored |= term == 1 && index > 0;
        boolean isOwn = !runs.isEmpty()
                && (index < runs.getLast().firstIndex()
                        || (runs.getLast().contains(index) && runs.getLast().term(index) == term));
        if (!isOwn) {
            startRun(index + 1);
        }
    }

    private void startRun(long index) {
        runs.forEach(run -> run.truncate(index));
        runs.removeIf(run -> run.lastIndex() < run.firstIndex());
        runs.add(new WalRun(segments, index));
    }

    /** Sets the checksum. {@code CRC32C} takes no seed, so it is given the four bytes that lead to the value. */
    private void continueFrom(int value) {
        int register = ~value;
        for (int bit = 0; bit < Integer.SIZE; bit++) {
            register = register < 0 ? (register ^ 0x82F63B78) << 1 | 1 : register << 1;
        }
        checksum.reset();
        checksum.update(ByteBuffer.allocate(Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(~register)
                .array());
    }
}
