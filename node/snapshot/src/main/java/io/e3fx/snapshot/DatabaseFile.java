package io.e3fx.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.e3fx.files.Digests;
import io.e3fx.snapshot.SnapshotException.Reason;
import java.io.Closeable;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Random access to a bbolt database file whose length has been validated. An archive is unpacked into a
 * temporary folder. Thread-safe. Avoids {@code FileChannel}, because interrupting one reader would close the channel for
 * all readers.
 */
final class DatabaseFile implements Closeable {
    private static final int HASH_BYTES = 32;

    /**
     * The length of a database is a multiple of this size. If a file has 32 bytes more than such a multiple, those
     * bytes are its SHA-256 hash. etcd uses the same rule.
     */
    private static final int SECTOR_BYTES = 512;

    static final int HEAD_BYTES = BoltMeta.MAX_PAGE_BYTES + BoltMeta.BYTES;
    static final int BUFFER_BYTES = 256 << 10;

    private static final Map<String, String> ARCHIVES = Map.of(
            "PK\3\4", "zip", "BZh", "bzip2", "\u00fd7zXZ", "xz", "(\u00b5/\u00fd", "zstd", "\u001f\u008b", "gzip");

    /** Null for a missing database, which has no pages. */
    private final @Nullable RandomAccessFile file;

    private final BoltMeta meta;
    private final long length;
    private final Path path;
    private final @Nullable Unpacking unpacking;

    private DatabaseFile(Path path, @Nullable Unpacking unpacking) throws IOException {
        this(path, metas(head(path)).getFirst(), unpacking);
    }

    DatabaseFile(Path path, BoltMeta meta, @Nullable Unpacking unpacking) throws IOException {
        this.meta = meta;
        this.length = Files.size(path);
        if (length < meta.databaseBytes()) {
            throw SnapshotException.truncated("it has " + length + " of " + meta.databaseBytes() + " bytes");
        }
        if (length % SECTOR_BYTES != 0 && !hasHash()) {
            throw length < meta.databaseBytes() + HASH_BYTES
                    ? SnapshotException.truncated("its SHA-256 is incomplete")
                    : SnapshotException.corrupt("there are extra bytes at its end");
        }
        this.path = path;
        this.unpacking = unpacking;
        this.file = new RandomAccessFile(path.toFile(), "r");
    }

    /** Opens all whole pages of a damaged file, whatever its meta pages say. A missing file counts as empty. */
    DatabaseFile(Path path, int pageBytes) throws IOException {
        boolean isMissing = Files.notExists(path);
        this.length = isMissing ? 0 : Files.size(path);
        this.meta = new BoltMeta(pageBytes, 0, length / pageBytes, 0);
        this.path = path;
        this.unpacking = null;
        this.file = isMissing ? null : new RandomAccessFile(path.toFile(), "r");
    }

    /** Opens a file for reading; {@code progress} receives the fraction that has been decompressed. */
    static DatabaseFile open(Path path, DoubleConsumer progress) throws IOException, InterruptedException {
        if (!Files.readAttributes(path, BasicFileAttributes.class).isRegularFile()) {
            throw SnapshotException.foreign("it is not a regular file");
        }
        Path real = path.toRealPath();
        if (real.endsWith(Path.of("snap", "db"))) {
            DataDirectory.checkNotSuperseded(real.resolve("../..").normalize());
        }
        String head = new String(head(path), ISO_8859_1);
        if (!Unpacking.isPacked(head)) {
            return openUnpacked(path);
        }
        var unpacking = new Unpacking(progress);
        try {
            return new DatabaseFile(unpacking.unpack(path, head), unpacking);
        } catch (IOException | InterruptedException | RuntimeException e) {
            unpacking.delete();
            throw e;
        }
    }

    /** Opens a file that is not an archive. */
    static DatabaseFile openUnpacked(Path path) throws IOException {
        return new DatabaseFile(path, null);
    }

    static byte[] head(Path path) throws IOException {
        if (!Files.isReadable(path)) {
            throw new AccessDeniedException(path.toString());
        }
        try (InputStream in = new FileInputStream(path.toFile())) {
            return in.readNBytes(HEAD_BYTES);
        }
    }

    /**
     * Checks the WAL for writes after the given Raft index. Call this method only once: a WAL that was unpacked from an
     * archive is deleted after the check.
     */
    LaterWrites checkWal(long appliedIndex) throws InterruptedException {
        LaterWrites writes = hasHash() ? new LaterWrites.None() : LaterWriteCount.of(path, appliedIndex);
        // Delete the files unpacked from the archive now, so that they are not left behind if the process is killed.
        // The database is already open, so it stays readable.
        if (unpacking != null) {
            unpacking.delete();
        }
        return writes;
    }

    /** Returns the valid meta pages, the newer first. There is at least one. */
    static List<BoltMeta> metas(byte[] head) throws SnapshotException {
        ByteBuffer bytes = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN);
        List<BoltMeta> metas = BoltMeta.valid(bytes);
        if (!metas.isEmpty()) {
            return metas;
        }
        if (BoltMeta.hasMagic(bytes)) {
            throw head.length < BoltMeta.BYTES
                    ? SnapshotException.truncated("it has only " + head.length + " bytes")
                    : SnapshotException.corrupt("both meta pages are invalid");
        }
        throw unrecognizedFormat(new String(head, ISO_8859_1));
    }

    private static SnapshotException unrecognizedFormat(String head) {
        if (head.startsWith("e3fx-snap")) {
            return new SnapshotException(Reason.E3FX_SAVE, "not an etcd snapshot: it was written by \"e3fx save\"");
        }
        return ARCHIVES.entrySet().stream()
                .filter(archive -> head.startsWith(archive.getKey()))
                .map(Map.Entry::getValue)
                .findAny()
                .map(kind -> SnapshotException.archive("it is a " + kind + " archive"))
                .orElseGet(() -> SnapshotException.foreign(
                        head.isEmpty() ? "the file is empty" : "it has no bbolt database header"));
    }

    BoltMeta meta() {
        return meta;
    }

    long length() {
        return length;
    }

    boolean hasHash() {
        return length % SECTOR_BYTES == HASH_BYTES;
    }

    boolean hashMatches() throws IOException, InterruptedException {
        MessageDigest digest = Digests.sha256();
        long end = length - HASH_BYTES;
        for (long done = 0; done < end; done += BUFFER_BYTES) {
            digest.update(read(done, (int) Math.min(BUFFER_BYTES, end - done)));
            checkInterrupted();
        }
        return Arrays.equals(digest.digest(), read(end, HASH_BYTES).array());
    }

    /** Reads a byte range into a new little-endian buffer. */
    synchronized ByteBuffer read(long offset, int count) throws IOException {
        if (file == null) {
            throw changed();
        }
        byte[] bytes = new byte[count];
        try {
            file.seek(offset);
            file.readFully(bytes);
        } catch (EOFException _) {
            throw changed();
        }
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    static SnapshotException changed() {
        return new SnapshotException(Reason.CHANGED, "the file has changed since it was opened");
    }

    static void checkInterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
        if (unpacking != null) {
            unpacking.delete();
        }
    }
}
