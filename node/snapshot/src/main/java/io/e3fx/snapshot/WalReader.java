package io.e3fx.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Counts the writes in etcd's WAL after a Raft index. A file {@code SEQUENCE-FIRSTINDEX.wal} is a series of frames, each a
 * length and a padded {@code walpb.Record}, followed by zeros. Checksums are not verified.
 */
final class WalReader {
    static final Pattern NAME = Pattern.compile("[0-9a-f]{16}-[0-7][0-9a-f]{15}\\.wal");
    private static final int MAX_RECORD_BYTES = 64 << 20;
    private static final long ENTRY_RECORD = 2;
    private static final long SNAPSHOT_RECORD = 5;

    /**
     * The numbers of the {@code InternalRaftRequest} fields that represent writes: put, delete, txn, lease grant and
     * revoke, and changes to auth, users and roles.
     */
    private static final Set<Integer> WRITES =
            Set.of(4, 5, 6, 8, 9, 1000, 1011, 1100, 1101, 1103, 1104, 1105, 1200, 1201, 1203, 1204);

    /**
     * The protobuf field number that identifies a v2 request. Every v2 request sets this field, whether or not it is
     * wrapped in an {@code InternalRaftRequest}.
     */
    private static final int V2_FIELD = 2;

    private final long appliedIndex;

    /** The Raft indexes of the writes after {@link #appliedIndex}, in ascending order. */
    private final Deque<Long> writes = new ArrayDeque<>();

    private long lastIndex;
    private long snapshotIndex;

    private WalReader(long appliedIndex) {
        this.appliedIndex = appliedIndex;
    }

    /**
     * Checks whether a member's WAL has writes that its database lacks.
     *
     * @param database the member's {@code member/snap/db} file
     * @param appliedIndex the Raft index of the last entry that was applied to the database
     */
    static LaterWrites laterWrites(Path database, long appliedIndex) throws InterruptedException {
        WalReader reader = new WalReader(appliedIndex);
        boolean isComplete;
        try {
            Path real = database.toRealPath();
            isComplete = real.endsWith(Path.of("snap", "db"))
                    && reader.readFiles(real.resolveSibling("../wal").normalize());
        } catch (IOException _) {
            // A crash may have left the last record incomplete. Still report the writes that were found before the
            // error. If there are none, the result is unknown.
            isComplete = false;
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (!reader.writes.isEmpty()) {
            return new LaterWrites.InWal(reader.writes.size());
        }
        return isComplete ? new LaterWrites.None() : new LaterWrites.Unknown();
    }

    /** Reads the WAL files, and returns whether they contain every entry from the applied index onward. */
    private boolean readFiles(Path folder) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(folder)) {
            files = all.filter(
                            file -> NAME.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
        int first = files.size() - 1;
        while (first >= 0 && firstIndex(files.get(first)) > appliedIndex + 1) {
            first--;
        }
        for (Path file : files.subList(Math.max(first, 0), files.size())) {
            lastIndex = firstIndex(file) - 1;
            readFile(file);
        }
        // If the WAL records a Raft snapshot after the applied index, the leader may have sent that snapshot instead of
        // log entries. Those entries would be missing from the WAL, so treat it as incomplete.
        return first >= 0 && Math.max(lastIndex, snapshotIndex) >= appliedIndex && snapshotIndex <= appliedIndex;
    }

    private static long firstIndex(Path file) {
        return Long.parseLong(file.getFileName().toString().substring(17, 33), 16);
    }

    private void readFile(Path file) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            long frame = readFrame(in);
            if (frame == 0) {
                throw new EOFException(file + " has no records");
            }
            for (; frame != 0; frame = readFrame(in)) {
                // The low seven bytes of the length field hold the record's length. The top byte holds the padding's
                // length if its highest bit is set.
                long recordBytes = frame & ~(0xffL << 56);
                if (recordBytes > MAX_RECORD_BYTES) {
                    throw new IOException(file + " has an oversized record");
                }
                byte[] record = in.readNBytes((int) recordBytes);
                if (record.length < recordBytes) {
                    throw new EOFException(file + " is truncated");
                }
                in.skipNBytes(frame < 0 ? (frame >>> 56) & 7 : 0);
                readRecord(UnknownFieldSet.parseFrom(record));
            }
        }
    }

    /** Reads a frame's length field; returns 0 after the last frame. */
    private static long readFrame(InputStream in) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        return frame.put(in.readNBytes(Long.BYTES)).getLong(0);
    }

    private void readRecord(UnknownFieldSet record) throws IOException {
        long type = Buckets.varint(record, 1);
        if (type == SNAPSHOT_RECORD) {
            snapshotIndex = Buckets.varint(UnknownFieldSet.parseFrom(Buckets.bytes(record, 3)), 1);
        } else if (type == ENTRY_RECORD) {
            UnknownFieldSet entry = UnknownFieldSet.parseFrom(Buckets.bytes(record, 3));
            lastIndex = Buckets.varint(entry, 3);
            // If an index appears again, a new leader has overwritten the log from that index on. Discard the
            // overwritten writes.
            while (!writes.isEmpty() && writes.getLast() >= lastIndex) {
                writes.removeLast();
            }
            boolean isNormal = Buckets.varint(entry, 1) == 0;
            if (lastIndex > appliedIndex && isNormal && isWrite(Buckets.bytes(entry, 4))) {
                writes.addLast(lastIndex);
            }
        }
    }

    private static boolean isWrite(ByteString data) throws IOException {
        UnknownFieldSet request = UnknownFieldSet.parseFrom(data);
        return !request.hasField(V2_FIELD) && WRITES.stream().anyMatch(request::hasField);
    }
}
