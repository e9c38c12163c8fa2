package io.e3fx.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.e3fx.messages.AlarmMember;
import io.e3fx.messages.KeyValue;
import io.e3fx.snapshot.BoltReader.Page;
import io.e3fx.snapshot.BoltWriter.Pair;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.DoubleConsumer;
import java.util.zip.CRC32C;

/**
 * A file written by {@code etcdctl snapshot save}, or a member's {@code member/snap/db}, open for reading. Thread-safe.
 * Long operations report progress (0 to 1) very frequently on the calling thread, and are cancelled by interruption.
 */
public final class SnapshotFile implements Closeable {
    private final DatabaseFile file;
    private final BoltReader reader;
    private final Page keys;
    private final SnapshotInfo info;
    private final LaterWrites laterWrites;

    /** Receives the changes of a snapshot. */
    public interface ChangeVisitor {
        void visit(Change change) throws IOException, InterruptedException;
    }

    /** The position of a bbolt row's value in the file, and the CRC-32C that the value had when it was first read. */
    record Location(long offset, int bytes, int crc) {}

    interface RowVisitor {
        void visit(Change change, Location location) throws IOException, InterruptedException;
    }

    private SnapshotFile(DatabaseFile file) throws IOException, InterruptedException {
        this(file, true);
    }

    private SnapshotFile(DatabaseFile file, boolean checksWal) throws IOException, InterruptedException {
        this.file = file;
        this.reader = new BoltReader(file);
        Map<String, Page> buckets = reader.buckets();
        Page keyBucket = buckets.get(Buckets.KEY);
        if (keyBucket == null || !buckets.containsKey(Buckets.META)) {
            throw SnapshotException.foreign(
                    "it is a bbolt database without v3 keys, from \"etcdctl backup\" or another program");
        }
        this.keys = keyBucket;
        Map<String, List<Pair>> rows = new HashMap<>();
        for (String name : Buckets.INFO_BUCKETS) {
            Page root = buckets.get(name);
            rows.put(name, root == null ? List.of() : pairs(reader, root));
        }
        long[] lastRevision = {0};
        reader.forLastLeaf(keys, entry -> lastRevision[0] = Buckets.revision(entry.key()));
        this.info = Buckets.info(rows, lastRevision[0]);
        this.laterWrites = checksWal ? file.checkWal(info.raftIndex()) : new LaterWrites.Unknown();
    }

    static List<Pair> pairs(BoltReader reader, Page bucket) throws IOException, InterruptedException {
        List<Pair> pairs = new ArrayList<>();
        reader.forEach(bucket, _ -> {}, entry -> {
            byte[] value = new byte[entry.valueBytes()];
            entry.value().get(value);
            pairs.add(new Pair(entry.key(), value));
        });
        return pairs;
    }

    /**
     * Opens a file and verifies its SHA-256, if it has one. The file may be gzipped, or in a zip or tar archive.
     *
     * @param path the file, a folder that contains it, or any folder of etcd's data directory
     * @throws SnapshotException if the file is truncated, corrupt or not a snapshot
     */
    public static SnapshotFile open(Path path, DoubleConsumer progress) throws IOException, InterruptedException {
        return open(path, progress, _ -> {}, (file, _) -> file);
    }

    static SnapshotFile openUnverified(Path path) throws IOException, InterruptedException {
        DatabaseFile file = DatabaseFile.open(locate(path), _ -> {});
        try {
            return new SnapshotFile(file);
        } catch (IOException | InterruptedException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /**
     * Counts the valid meta pages of a database. Each names the tree of one of the last two commits.
     *
     * @throws SnapshotException if there is none
     */
    public static int metaPageCount(Path database) throws IOException {
        return DatabaseFile.metas(DatabaseFile.head(database)).size();
    }

    /**
     * Opens a member's database without checking its WAL.
     *
     * @param age 0 for the newer valid meta page, or 1 for the older, whose pages a later commit may have reused
     */
    public static SnapshotFile openAtMetaPage(Path database, int age) throws IOException, InterruptedException {
        return openAt(database, DatabaseFile.metas(DatabaseFile.head(database)).get(age));
    }

    /** Opens a member's database at one of {@link EarlierCommits#rootPages}, whose tree may have been overwritten. */
    public static SnapshotFile openAtRootPage(Path database, long rootPage) throws IOException, InterruptedException {
        BoltMeta last = DatabaseFile.metas(DatabaseFile.head(database)).getFirst();
        return openAt(database, new BoltMeta(last.pageBytes(), rootPage, last.pageCount(), 0));
    }

    private static SnapshotFile openAt(Path database, BoltMeta meta) throws IOException, InterruptedException {
        var file = new DatabaseFile(database, meta, null);
        try {
            return new SnapshotFile(file, false);
        } catch (IOException | InterruptedException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Reads the contents of a newly opened snapshot file, whose hash is not verified yet. */
    interface Reading<T> {
        T read(SnapshotFile file, DoubleConsumer progress) throws IOException, InterruptedException;
    }

    /**
     * Reads a file and verifies its SHA-256.
     *
     * @param hashing may verify the hash meanwhile, which takes about as long as reading the whole file; otherwise this
     *     thread does so afterwards
     */
    static <T> T open(Path path, DoubleConsumer progress, Executor hashing, Reading<T> reading)
            throws IOException, InterruptedException {
        double[] decompressed = {0};
        DatabaseFile file = DatabaseFile.open(locate(path), share -> {
            decompressed[0] = share / 2;
            progress.accept(decompressed[0]);
        });
        var hashMatches = new FutureTask<>(() -> !file.hasHash() || file.hashMatches());
        hashing.execute(hashMatches);
        try {
            T result = reading.read(
                    new SnapshotFile(file), share -> progress.accept(decompressed[0] + (1 - decompressed[0]) * share));
            hashMatches.run();
            if (!hashMatches.get()) {
                throw SnapshotException.corrupt("its SHA-256 does not match its content");
            }
            return result;
        } catch (ExecutionException e) {
            file.close();
            if (e.getCause() instanceof InterruptedException interrupted) {
                throw interrupted;
            }
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (IOException | InterruptedException | RuntimeException e) {
            hashMatches.cancel(true);
            file.close();
            throw e;
        }
    }

    /**
     * Returns the snapshot, database or archive that is read for {@code path}: the path itself, unless it is a folder.
     *
     * @throws SnapshotException if the folder has no snapshot, or several
     */
    public static Path locate(Path path) throws IOException, InterruptedException {
        return Files.isDirectory(path) ? BackupFolder.locate(path) : path;
    }

    BoltReader reader() {
        return reader;
    }

    public SnapshotInfo info() {
        return info;
    }

    /**
     * Whether the file ends with a SHA-256; if so, the hash was verified on opening. A member's database has no hash,
     * and may be inconsistent if it was copied during writes.
     */
    public boolean hasHash() {
        return file.hasHash();
    }

    /**
     * Returns whether, at the time it was opened, the database lacked writes that etcd had accepted. Callers that show
     * or copy the keys must warn about missing writes.
     */
    public LaterWrites laterWrites() {
        return laterWrites;
    }

    /** Returns the members by ID. A file that e3fx wrote has none. After a restore, etcd 3.4 also keeps the former ones. */
    public Map<Long, EtcdMember> members() throws IOException, InterruptedException {
        return members(rows("members"));
    }

    static Map<Long, EtcdMember> members(List<Pair> rows) throws SnapshotException {
        Map<Long, EtcdMember> members = new HashMap<>();
        try {
            for (Pair row : rows) {
                long id = Long.parseUnsignedLong(new String(row.key(), UTF_8), 16);
                members.put(id, EtcdMember.parse(id, ByteString.copyFrom(row.value())));
            }
        } catch (IOException | IllegalArgumentException _) {
            throw SnapshotException.corrupt("a member is malformed");
        }
        return members;
    }

    /** Returns the active alarms. */
    public List<AlarmMember> alarms() throws IOException, InterruptedException {
        List<AlarmMember> alarms = new ArrayList<>();
        try {
            for (Pair row : rows("alarm")) {
                alarms.add(AlarmMember.parseFrom(row.key()));
            }
        } catch (InvalidProtocolBufferException _) {
            throw SnapshotException.corrupt("an alarm is malformed");
        }
        return alarms;
    }

    private List<Pair> rows(String bucket) throws IOException, InterruptedException {
        Page root = reader.buckets().get(bucket);
        return root == null ? List.of() : pairs(reader, root);
    }

    /**
     * Checks what reading does not: that every page has the keys that its branch expects, and that no value has lost a page.
     *
     * @throws SnapshotException for the first bad page
     */
    public void verifyPages() throws IOException, InterruptedException {
        for (BoltReader.Entry bucket : reader.entries(reader.page(file.meta().rootPage()))) {
            BucketPages pages = new BucketPages(file, bucket);
            Optional<String> problem = pages.firstProblem();
            if (problem.isPresent()) {
                throw SnapshotException.corrupt(problem.get());
            }
        }
    }

    /** Returns the revision below which compaction has removed every row that it can. */
    public long finishedCompaction() throws IOException, InterruptedException {
        return Buckets.finishedCompaction(rows(Buckets.META));
    }

    /** The size of the database, with its free pages. */
    public long databaseBytes() {
        return file.meta().databaseBytes();
    }

    /**
     * Visits the stored changes in order.
     *
     * <p>Compaction removes a key's early history, so the first change visited for a key may have any version, or may
     * be a deletion. Applying all changes up to the compacted revision gives the state at that revision. If a
     * compaction is unfinished, some changes that it would have removed are visited too.
     *
     * @throws SnapshotException if the file is corrupt
     */
    public void forEachChange(DoubleConsumer progress, ChangeVisitor visitor) throws IOException, InterruptedException {
        forEachRow(progress, (change, _) -> visitor.visit(change));
    }

    void forEachRow(DoubleConsumer progress, RowVisitor visitor) throws IOException, InterruptedException {
        reader.forEach(keys, progress, entry -> {
            ByteBuffer value = entry.value();
            var location = new Location(entry.valueOffset(), entry.valueBytes(), crc(value));
            Optional<Change> change = Buckets.change(entry.key(), value);
            if (change.isPresent()) {
                visitor.visit(change.get(), location);
            }
        });
    }

    /**
     * Reads a row again, and checks its CRC. A mismatch means that a running etcd has reused the bbolt page since the
     * first read.
     */
    KeyValue read(Location location) throws IOException {
        ByteBuffer value = file.read(location.offset(), location.bytes());
        if (crc(value) != location.crc()) {
            throw DatabaseFile.changed();
        }
        try {
            return KeyValue.parseFrom(value);
        } catch (InvalidProtocolBufferException _) {
            throw DatabaseFile.changed();
        }
    }

    /** Writes the whole file, which may have been deleted since it was opened. */
    public void copyTo(OutputStream out, DoubleConsumer progress) throws IOException, InterruptedException {
        long length = file.length();
        for (long done = 0; done < length; done += DatabaseFile.BUFFER_BYTES) {
            DatabaseFile.checkInterrupted();
            out.write(file.read(done, (int) Math.min(DatabaseFile.BUFFER_BYTES, length - done))
                    .array());
            progress.accept((double) done / length);
        }
    }

    private static int crc(ByteBuffer bytes) {
        var crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
