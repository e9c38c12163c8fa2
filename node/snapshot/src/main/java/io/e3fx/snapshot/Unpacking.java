package io.e3fx.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.e3fx.files.Folders;
import io.e3fx.files.TemporaryPath;
import io.e3fx.snapshot.SnapshotException.Reason;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Unpacks the database that {@link SnapshotChoice} selects in a gzip, zip or tar file, and its WAL, into a private
 * temporary folder. No path or link from the archive is created, so nothing is written outside that folder.
 */
final class Unpacking {
    /** The maximum unpacked size of an archive, including the files that are skipped. */
    static final long MAX_BYTES = 64L << 30;

    /** How much unused space a database file may have after its last page. etcd preallocates such space. */
    private static final long MAX_PREALLOCATED_BYTES = 1L << 30;

    private static final String UNPACKED = "candidate";
    private static final String GZIP = "\u001f\u008b";
    private static final String ZIP = "PK\3\4";
    private static final int TAR_MAGIC_OFFSET = 257;
    private static final Pattern WAL = Pattern.compile("(.*/|)wal/(" + WalSegment.NAME + ")");

    private final TemporaryPath temporary;
    private final Path folder;
    private final DoubleConsumer progress;
    private final SnapshotChoice choice = new SnapshotChoice();

    /** The unpacked databases that may be selected, by their paths within the archive. */
    private final Map<String, Path> databases = new HashMap<>();

    /**
     * The path, within the archive, of the database to which the unpacked WAL belongs. It is null until a WAL is found,
     * and empty if the archive has WALs of several databases.
     */
    private @Nullable String walOwner;

    /** Whether files are selected by their names in a data directory, instead of by their content. */
    private boolean wantsMember;

    /** The folder, within the archive, of the member whose files are unpacked. */
    private @Nullable String member;

    /** The paths of all databases in the archive, if a member is wanted. */
    private final List<String> databaseNames = new ArrayList<>();

    private long totalBytes;
    private int keptCount;

    Unpacking(DoubleConsumer progress) throws IOException {
        this.temporary = TemporaryPath.folder("snapshot");
        this.folder = temporary.path();
        this.progress = progress;
    }

    static boolean isPacked(String head) {
        return head.startsWith(GZIP) || head.startsWith(ZIP) || isTar(head);
    }

    private static boolean isTar(String head) {
        return head.startsWith("ustar\0", TAR_MAGIC_OFFSET) || head.startsWith("ustar  \0", TAR_MAGIC_OFFSET);
    }

    /** Unpacks a file that starts with {@code head}, and returns the path of the database. */
    Path unpack(Path file, String head) throws IOException, InterruptedException {
        read(file, head);
        String databaseName = choice.selected()
                .orElseThrow(() -> SnapshotException.archive("it is an archive without an uncompressed etcd database"));
        if (!databaseName.equals(walOwner)) {
            Folders.delete(folder.resolve("wal"));
        }
        return Files.move(Objects.requireNonNull(databases.get(databaseName)), folder.resolve("snap/db"));
    }

    /** Unpacks the databases and the WAL of a data directory, and returns the folder of their folders, if there are any. */
    Optional<Path> unpackMember(Path file, String head) throws IOException, InterruptedException {
        wantsMember = true;
        read(file, head);
        if (member == null) {
            return Optional.empty();
        }
        DataDirectory.requireContains(member, databaseNames);
        return Optional.of(folder);
    }

    private void read(Path file, String head) throws IOException, InterruptedException {
        String kind = head.startsWith(GZIP) ? "gzip" : head.startsWith(ZIP) ? "zip" : "tar";
        try {
            if (head.startsWith(ZIP)) {
                readZip(file);
            } else {
                readStream(file, head.startsWith(GZIP));
            }
        } catch (EOFException _) {
            throw SnapshotException.truncated("its " + kind + " data ends early");
        } catch (ZipException e) {
            throw SnapshotException.corrupt("its " + kind + " data is invalid (" + e.getMessage() + ")");
        }
    }

    private void readZip(Path file) throws IOException, InterruptedException {
        try (ZipFile zip = openZip(file)) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                try (var in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
                    readEntry(entry.getName().replace('\\', '/'), entry.getSize(), new BufferedInputStream(in));
                    if (in.getChecksum().getValue() != entry.getCrc()) {
                        throw new ZipException("wrong CRC");
                    }
                }
            }
        }
    }

    private static ZipFile openZip(Path file) throws IOException {
        try {
            return new ZipFile(file.toFile(), ISO_8859_1);
        } catch (ZipException e) {
            throw SnapshotException.archive(
                    "it is an incomplete, encrypted or unsupported zip archive (" + e.getMessage() + ")");
        }
    }

    private void readStream(Path file, boolean isGzip) throws IOException, InterruptedException {
        try (InputStream raw = new FileInputStream(file.toFile());
                var in = new BufferedInputStream(isGzip ? new GZIPInputStream(raw, DatabaseFile.BUFFER_BYTES) : raw)) {
            byte[] head = peek(in, DatabaseFile.HEAD_BYTES);
            if (isTar(new String(head, ISO_8859_1))) {
                var tar = new TarEntries(in);
                for (Optional<TarEntries.Entry> next = tar.next(); next.isPresent(); next = tar.next()) {
                    TarEntries.Entry entry = next.get();
                    readEntry(entry.name(), entry.bytes(), new BufferedInputStream(entry.content()));
                }
                // Read to the end of the stream, where gzip verifies its checksum.
                var _ = copy(in, MAX_BYTES - totalBytes, OutputStream.nullOutputStream(), _ -> {});
            } else if (wantsMember) {
                return;
            } else {
                long bytes = DatabaseFile.metas(head).getFirst().databaseBytes();
                reserve(bytes);
                var _ = copy(
                        in,
                        Math.min(MAX_BYTES, bytes + MAX_PREALLOCATED_BYTES),
                        create("snap", UNPACKED, bytes),
                        done -> progress.accept(Math.min(1, done / bytes)));
                addDatabase("db");
            }
            if (in.read() >= 0) {
                throw SnapshotException.corrupt("there are extra bytes at its end");
            }
        }
    }

    private void readEntry(String name, long bytes, BufferedInputStream in) throws IOException, InterruptedException {
        reserve(bytes);
        if (name.contains(DataDirectory.SUPERSEDED)) {
            throw SnapshotException.superseded();
        }
        Matcher wal = WAL.matcher(name);
        long copied;
        boolean isDatabase = SnapshotChoice.isCandidate(name, peek(in, (int) Math.min(bytes, BoltMeta.BYTES)));
        if (wantsMember) {
            if (isDatabase) {
                databaseNames.add(name);
            }
            copied = copy(in, bytes, createMemberFile(name, bytes), done -> progress.accept(done / bytes));
        } else if (isDatabase) {
            copied = copy(in, bytes, create("snap", UNPACKED, bytes), done -> progress.accept(done / bytes));
            addDatabase(name);
        } else if (wal.matches()) {
            String owner = wal.group(1) + "snap/db";
            walOwner = walOwner == null || walOwner.equals(owner) ? owner : "";
            copied = copy(in, bytes, create("wal", wal.group(2), bytes), _ -> {});
        } else {
            copied = copy(in, bytes, OutputStream.nullOutputStream(), _ -> {});
        }
        if (copied < bytes) {
            throw new EOFException();
        }
    }

    private OutputStream createMemberFile(String name, long bytes) throws IOException {
        Matcher file = DataDirectory.FILE.matcher(name);
        if (!file.matches()) {
            return OutputStream.nullOutputStream();
        }
        if (member != null && !member.equals(file.group(1))) {
            throw SnapshotException.ambiguous(List.of(member, file.group(1)));
        }
        member = file.group(1);
        String path = file.group(2);
        return create(path.substring(0, path.indexOf('/')), path.substring(path.indexOf('/') + 1), bytes);
    }

    /** Keeps the database that has just been unpacked if it may be selected. Otherwise the next one overwrites it. */
    private void addDatabase(String name) throws IOException, InterruptedException {
        Path unpacked = folder.resolve("snap").resolve(UNPACKED);
        if (choice.add(name, unpacked)) {
            databases.put(name, Files.move(unpacked, unpacked.resolveSibling("db" + ++keptCount)));
        }
    }

    private void reserve(long bytes) throws SnapshotException {
        if (bytes > MAX_BYTES - totalBytes) {
            throw SnapshotException.archive("it unpacks to more than " + (MAX_BYTES >> 30) + " GiB");
        }
        totalBytes += bytes;
    }

    private OutputStream create(String directory, String name, long bytes) throws IOException {
        if (bytes > folder.toFile().getUsableSpace()) {
            throw new SnapshotException(
                    Reason.TOO_LARGE,
                    "decompressing the snapshot needs " + (bytes >> 20) + " MiB in " + folder.getParent());
        }
        return Files.newOutputStream(
                Files.createDirectories(folder.resolve(directory)).resolve(name));
    }

    /**
     * Copies up to {@code maxBytes} bytes, closes {@code out} and returns the count. {@code onCopied} receives the
     * running total.
     */
    private static long copy(InputStream in, long maxBytes, OutputStream out, DoubleConsumer onCopied)
            throws IOException, InterruptedException {
        try (out) {
            for (long done = 0; ; ) {
                DatabaseFile.checkInterrupted();
                byte[] bytes = in.readNBytes((int) Math.min(DatabaseFile.BUFFER_BYTES, maxBytes - done));
                if (bytes.length == 0) {
                    return done;
                }
                out.write(bytes);
                done += bytes.length;
                onCopied.accept((double) done);
            }
        }
    }

    private static byte[] peek(BufferedInputStream in, int count) throws IOException {
        in.mark(count);
        byte[] head = in.readNBytes(count);
        in.reset();
        return head;
    }

    /**
     * Deletes the temporary folder. Windows cannot delete a database that is still open, so that file remains until
     * this method is called again or the process exits.
     */
    void delete() {
        temporary.tryDelete();
    }
}
