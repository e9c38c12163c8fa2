package io.e3fx.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.e3fx.messages.KeyValue;
import io.e3fx.snapshot.SnapshotFile.Location;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.DoubleConsumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a snapshot by key and by revision. Keys and revisions are in memory, about 100 bytes for each change plus the
 * key; values stay in the file. Thread-safe.
 */
public final class SnapshotIndex {
    private static final int ROW_BYTES = 110;

    private final SnapshotFile file;

    /** All rows, in revision order. */
    private final List<Row> rows;

    /** The last row of each key, in key order. */
    private final List<Row> newest;

    /**
     * Prefix sums for counting the keys in a range. Element {@code i} is the number of keys among the first {@code i}
     * of {@link #newest} that have not been deleted.
     */
    private final int[] liveBefore;

    /** A put or a deletion, without its value. */
    public static final class Row {
        private final byte[] key;
        private final long createRevision;
        private final long modRevision;
        private final long version;
        private final long lease;
        private final int valueBytes;
        private final long offset;
        private final int bytes;
        private final int crc;
        private @Nullable Row previous;

        private Row(KeyValue kv, Location location) {
            this.key = kv.getKey().toByteArray();
            this.createRevision = kv.getCreateRevision();
            this.modRevision = kv.getModRevision();
            this.version = kv.getVersion();
            this.lease = kv.getLease();
            this.valueBytes = kv.getValue().size();
            this.offset = location.offset();
            this.bytes = location.bytes();
            this.crc = location.crc();
        }

        public ByteString key() {
            return UnsafeByteOperations.unsafeWrap(key);
        }

        public long modRevision() {
            return modRevision;
        }

        public long lease() {
            return lease;
        }

        public int valueBytes() {
            return valueBytes;
        }

        public boolean isDeletion() {
            return version == 0;
        }

        /** The previous retained change of the same key. */
        public Optional<Row> previous() {
            return Optional.ofNullable(previous);
        }

        /**
         * Returns the entry without its value, like a keys-only read. A deletion has only the key and the mod revision.
         */
        public KeyValue withoutValue() {
            return KeyValue.newBuilder()
                    .setKey(key())
                    .setCreateRevision(createRevision)
                    .setModRevision(modRevision)
                    .setVersion(version)
                    .setLease(lease)
                    .build();
        }

        /** Returns the version of this key at a revision, or null if the key did not exist then. */
        private @Nullable Row at(long revision) {
            Row row = this;
            while (row != null && row.modRevision > revision) {
                row = row.previous;
            }
            return row == null || row.isDeletion() ? null : row;
        }
    }

    private SnapshotIndex(SnapshotFile file, List<Row> rows) {
        this.file = file;
        this.rows = Collections.unmodifiableList(rows);
        Row[] byKey = rows.toArray(Row[]::new);
        // The sort is stable, so the rows of a key stay in revision order.
        Arrays.sort(byKey, Comparator.comparing(row -> row.key, Arrays::compareUnsigned));
        newest = new ArrayList<>();
        for (Row row : byKey) {
            if (!newest.isEmpty() && Arrays.equals(newest.getLast().key, row.key)) {
                row.previous = newest.removeLast();
            }
            newest.add(row);
        }
        liveBefore = new int[newest.size() + 1];
        for (int i = 0; i < newest.size(); i++) {
            liveBefore[i + 1] = liveBefore[i] + (newest.get(i).isDeletion() ? 0 : 1);
        }
    }

    /**
     * Opens and indexes a file. This is equivalent to {@link SnapshotFile#open} followed by {@link #of}, but reads the
     * file only once. The caller must close {@link #file}.
     *
     * @param hashing verifies the file's hash meanwhile
     */
    public static SnapshotIndex open(Path path, long maxBytes, Executor hashing, DoubleConsumer progress)
            throws IOException, InterruptedException {
        return SnapshotFile.open(path, progress, hashing, (file, share) -> of(file, maxBytes, share));
    }

    /**
     * Builds the index by reading the whole file once. The index is usable until the file is closed.
     *
     * @param maxBytes the memory that the index may take
     * @throws SnapshotException if the file is corrupt, or the index would need more memory
     */
    public static SnapshotIndex of(SnapshotFile file, long maxBytes, DoubleConsumer progress)
            throws IOException, InterruptedException {
        List<Row> rows = new ArrayList<>();
        long[] bytes = {0};
        file.forEachRow(progress, (change, location) -> {
            bytes[0] += (long) ROW_BYTES + change.kv().getKey().size();
            if (bytes[0] > maxBytes) {
                throw new SnapshotException(
                        SnapshotException.Reason.TOO_LARGE,
                        "the snapshot has more than " + rows.size() + " key versions, whose index does not fit in "
                                + (maxBytes >> 20) + " MiB of memory");
            }
            rows.add(new Row(change.kv(), location));
        });
        return new SnapshotIndex(file, rows);
    }

    public SnapshotFile file() {
        return file;
    }

    /** The retained changes from this revision on, in order. */
    public List<Row> changesFrom(long revision) {
        return rows.subList(firstMatchingIndex(rows.size(), i -> rows.get(i).modRevision >= revision), rows.size());
    }

    /**
     * The keys of a range that exist at a revision, in key order. The stream is lazy.
     *
     * @param rangeEnd as in etcd's API: empty for one key, a zero byte for all keys from {@code key} on
     * @param revision not below the compacted revision
     */
    public Stream<Row> range(ByteString key, ByteString rangeEnd, long revision) {
        int from = position(key);
        return newest.subList(from, Math.max(from, end(key, rangeEnd))).stream()
                .<@Nullable Row>map(row -> row.at(revision))
                .filter(Objects::nonNull);
    }

    /**
     * Counts the keys that {@link #range} would return. At the current revision, uses precomputed counts instead of
     * iterating.
     */
    public long count(ByteString key, ByteString rangeEnd, long revision) {
        return revision >= file.info().revision()
                ? Math.max(0, liveBefore[end(key, rangeEnd)] - liveBefore[position(key)])
                : range(key, rangeEnd, revision).count();
    }

    /**
     * Reads a row with its value from the file.
     *
     * @throws SnapshotException if the file has changed
     */
    public KeyValue read(Row row) throws IOException {
        return row.valueBytes == 0 ? row.withoutValue() : file.read(new Location(row.offset, row.bytes, row.crc));
    }

    private int end(ByteString key, ByteString rangeEnd) {
        ByteString zero = ByteString.copyFrom(new byte[1]);
        return rangeEnd.equals(zero) ? newest.size() : position(rangeEnd.isEmpty() ? key.concat(zero) : rangeEnd);
    }

    /** Returns the position of the first key that is greater than or equal to {@code key}. */
    private int position(ByteString key) {
        byte[] bytes = key.toByteArray();
        return firstMatchingIndex(newest.size(), i -> Arrays.compareUnsigned(newest.get(i).key, bytes) >= 0);
    }

    /** Binary search for the first index at which a condition holds; {@code size} if there is none. */
    private static int firstMatchingIndex(int size, IntPredicate predicate) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (predicate.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
