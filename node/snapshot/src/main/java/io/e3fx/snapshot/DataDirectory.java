package io.e3fx.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.e3fx.files.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The files of an etcd member. They are found by their names, because their content may be damaged. An archive is
 * unpacked into a temporary folder, which closing deletes.
 */
public final class DataDirectory implements AutoCloseable {
    /** A whole database that the member has received from its leader, but not yet installed. */
    private static final Pattern RECEIVED = Pattern.compile("\\p{XDigit}{16}\\.snap\\.db");

    /** Matches the path of a member's file. The groups are the member's folder, and the path below it. */
    static final Pattern FILE = Pattern.compile("(.*/|)(wal/" + WalSegment.NAME + "|snap/(?:db|" + RECEIVED + "))");

    /**
     * The name of a folder in {@code member/wal} that marks etcd's files as stale, because an e3fx member has continued
     * from them. etcd takes it for a WAL segment, and exits with an error that shows this name. A regular file would not
     * do, because etcd may repair that as a torn write.
     */
    public static final String SUPERSEDED = "0000000000000001-0000000000000000.wal.e3fx-has-newer-data.wal";

    private final Path member;
    private final @Nullable Unpacking unpacking;

    private DataDirectory(Path member, @Nullable Unpacking unpacking) {
        this.member = member;
        this.unpacking = unpacking;
    }

    /**
     * Finds the data directory; empty if there is none, or if it is the output of {@code etcdctl backup}, whose WAL
     * lacks the v3 requests.
     *
     * @param path any folder of a data directory, its database, or a folder or archive that contains it
     * @throws SnapshotException if there are several, or the archive is invalid
     */
    public static Optional<DataDirectory> open(Path path, DoubleConsumer progress)
            throws IOException, InterruptedException {
        if (Files.notExists(path)) {
            throw new NoSuchFileException(path.toString());
        }
        Path real = path.toRealPath();
        Optional<DataDirectory> found;
        if (Files.isDirectory(real)) {
            found = inFolder(real).map(member -> new DataDirectory(member, null));
        } else if (real.endsWith(Path.of("snap", "db"))) {
            found = Optional.of(new DataDirectory(real.resolve("../..").normalize(), null));
        } else {
            found = Files.isRegularFile(real) ? inArchive(real, progress) : Optional.empty();
        }
        if (found.isPresent()) {
            checkNotSuperseded(found.get().member);
        }
        if (found.isPresent() && found.get().isV2Backup()) {
            found.get().close();
            return Optional.empty();
        }
        return found;
    }

    private static Optional<Path> inFolder(Path folder) throws IOException {
        boolean isBelowMember = folder.endsWith("wal") || folder.endsWith("snap");
        for (Path member : List.of(
                folder.resolve("member"), isBelowMember ? folder.resolve("..").normalize() : folder)) {
            if (Files.exists(member.resolve("snap/db"))
                    || !Wal.files(member.resolve("wal")).isEmpty()) {
                return Optional.of(member);
            }
        }
        List<Path> files = BackupFolder.files(folder);
        List<String> members = files.stream()
                .map(file -> FILE.matcher(BackupFolder.portable(folder.relativize(file))))
                .filter(Matcher::matches)
                .map(file -> Objects.requireNonNull(file.group(1)))
                .distinct()
                .toList();
        if (members.size() > 1) {
            throw SnapshotException.ambiguous(members);
        }
        for (Path file : members.isEmpty() ? List.<Path>of() : files) {
            String name = BackupFolder.portable(folder.relativize(file));
            if (SnapshotChoice.isCandidate(name, DatabaseFile.head(file))) {
                requireContains(members.getFirst(), List.of(name));
            }
        }
        return members.stream().findFirst().map(folder::resolve);
    }

    private static Optional<DataDirectory> inArchive(Path file, DoubleConsumer progress)
            throws IOException, InterruptedException {
        String head = new String(DatabaseFile.head(file), ISO_8859_1);
        if (!Unpacking.isPacked(head)) {
            return Optional.empty();
        }
        Unpacking unpacking = new Unpacking(progress);
        Optional<Path> member = Optional.empty();
        try {
            member = unpacking.unpackMember(file, head);
            return member.map(folder -> new DataDirectory(folder, unpacking));
        } finally {
            if (member.isEmpty()) {
                unpacking.delete();
            }
        }
    }

    static void checkNotSuperseded(Path member) throws SnapshotException {
        if (Files.exists(member.resolve("wal").resolve(SUPERSEDED))) {
            throw SnapshotException.superseded();
        }
    }

    /** etcd also leaves a database without keys if it fails to start without one, but then the WAL has v3 requests. */
    private boolean isV2Backup() throws IOException, InterruptedException {
        if (!Files.isRegularFile(database()) || !SnapshotChoice.lacksKeys(database())) {
            return false;
        }
        for (WalRun run : Wal.read(wal(), _ -> {}).runs()) {
            for (long index = run.firstIndex(); index <= run.lastIndex(); index++) {
                if (LaterWriteCount.isWrite(run.entry(index))) {
                    return false;
                }
            }
        }
        return true;
    }

    /**
     * Like {@link SnapshotChoice}, lets a data directory take precedence only over the databases that it contains.
     *
     * @param member the path of the member's folder, with a final slash unless it is empty
     */
    static void requireContains(String member, List<String> databases) throws SnapshotException {
        String directory = member.replaceFirst("(^|(?<=/))member/$", "");
        for (String database : databases) {
            if (!database.startsWith(directory)) {
                throw SnapshotException.ambiguous(List.of(member, database));
            }
        }
    }

    /** Returns the path of {@code member/snap/db}, which need not exist. */
    public Path database() {
        return member.resolve("snap/db");
    }

    /** Returns the folder of the WAL, which need not exist. */
    public Path wal() {
        return member.resolve("wal");
    }

    /** Returns the databases that the member has received but not installed, newest first. */
    public List<Path> receivedDatabases() throws IOException {
        return Folders.children(member.resolve("snap")).stream()
                .filter(file ->
                        RECEIVED.matcher(String.valueOf(file.getFileName())).matches())
                .sorted()
                .toList()
                .reversed();
    }

    @Override
    public void close() {
        if (unpacking != null) {
            unpacking.delete();
        }
    }
}
