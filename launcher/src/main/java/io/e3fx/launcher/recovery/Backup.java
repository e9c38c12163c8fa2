package io.e3fx.launcher.recovery;

import com.google.protobuf.ByteString;
import io.e3fx.files.TemporaryPath;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.snapshot.DataDirectory;
import io.e3fx.snapshot.LaterWrites;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.Wal;
import io.e3fx.snapshot.recovery.RecoveryException;
import io.e3fx.snapshot.recovery.RecoveryException.Reason;
import io.e3fx.snapshot.recovery.RecoveryListing;
import io.e3fx.snapshot.recovery.RecoveryReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.DoubleConsumer;

/**
 * The most complete state of whatever the user names as a backup. A data directory is recovered into a temporary file,
 * which only the user can read, and which is deleted on closing or when the JVM exits. Immutable. The static methods
 * block, report progress from 0 to 1, and are cancelled by interruption.
 *
 * @param file what to open with {@link SnapshotFile}: the recovered file, or else the path that the user gave
 * @param report present if {@code file} was recovered
 * @param refusal why a data directory could not be recovered, so that only its database can be read
 * @param temporary the owner of a recovered file
 */
public record Backup(
        Path file,
        Optional<RecoveryReport> report,
        Optional<RecoveryException> refusal,
        Optional<TemporaryPath> temporary)
        implements AutoCloseable {

    /** The revision that stands for the last one that can be recovered. */
    public static final long NEWEST = 0;

    /** Recovers a data directory if its database is damaged, or may lack writes that are in its WAL. */
    public static Backup open(Path path, DoubleConsumer progress) throws InterruptedException {
        return openNewest(path, true, progress);
    }

    /**
     * Recovers a data directory even if its database is complete, so that there is a report.
     *
     * @throws IOException only for a revision other than {@link #NEWEST}, for which the database cannot stand in
     */
    public static Backup recover(Path path, long revision, DoubleConsumer progress)
            throws IOException, InterruptedException {
        if (revision == NEWEST) {
            return openNewest(path, false, progress);
        }
        try (DataDirectory directory = require(path, progress)) {
            return recover(directory, revision, progress);
        }
    }

    /** Lists the revisions of a data directory that can be recovered, and the largest deletions below a prefix. */
    public static RecoveryListing list(Path path, ByteString prefix, DoubleConsumer progress)
            throws IOException, InterruptedException {
        try (DataDirectory directory = require(path, progress)) {
            return new DeadMember(directory).list(prefix, progress);
        }
    }

    /** Whether writing the file would change the backup at {@code path}. */
    public static boolean isChangedBy(Path path, Path file) throws IOException, InterruptedException {
        if (!Files.exists(path)) {
            return false;
        }
        if (isSame(file, path) || isSame(file, located(path))) {
            return true;
        }
        Path folder = file.toAbsolutePath().resolveSibling(".");
        boolean isUnpacked = Files.isDirectory(path) || path.toRealPath().endsWith(Path.of("snap", "db"));
        Optional<DataDirectory> found = isUnpacked ? find(path, _ -> {}) : Optional.empty();
        return found.isPresent()
                && (isSame(folder, found.get().wal())
                        || isSame(folder, found.get().database().resolveSibling(".")));
    }

    private static boolean isSame(Path one, Path other) throws IOException {
        return Files.exists(one) && Files.exists(other) && Files.isSameFile(one, other);
    }

    private static Backup openNewest(Path path, boolean mayUseDatabase, DoubleConsumer progress)
            throws InterruptedException {
        Optional<DataDirectory> found = findUnpacking(path, progress);
        if (found.isEmpty()) {
            return asGiven(path, Optional.empty());
        }
        try (DataDirectory directory = found.get()) {
            boolean hasWal = !Wal.files(directory.wal()).isEmpty();
            if (!hasWal && laterWrites(directory).isPresent()) {
                return asGiven(path, Optional.empty());
            }
            // Only a recovery compares the database with the WAL.
            Backup recovered = recover(directory, NEWEST, progress);
            boolean isSound = recovered.report().orElseThrow().damage().isEmpty();
            if (mayUseDatabase && isSound && laterWrites(directory).orElse(null) instanceof LaterWrites.None) {
                recovered.close();
                return asGiven(path, Optional.empty());
            }
            return recovered;
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return asGiven(
                    path,
                    Optional.of(
                            e instanceof RecoveryException refusal
                                    ? refusal
                                    : new RecoveryException(Reason.FAILED, ClusterException.reason(e))));
        }
    }

    private static DataDirectory require(Path path, DoubleConsumer progress)
            throws RecoveryException, InterruptedException {
        return findUnpacking(path, progress)
                .orElseThrow(() -> new RecoveryException(Reason.FAILED, path + " has no readable data directory"));
    }

    /** Finds the data directory at the path, or in the only archive of a folder. The caller closes it. */
    private static Optional<DataDirectory> findUnpacking(Path path, DoubleConsumer progress)
            throws InterruptedException {
        Optional<DataDirectory> found = find(path, progress);
        return found.isEmpty() && Files.isDirectory(path) ? find(located(path), progress) : found;
    }

    private static Optional<DataDirectory> find(Path path, DoubleConsumer progress) throws InterruptedException {
        try {
            return DataDirectory.open(path, progress);
        } catch (IOException _) {
            // Opening the path as a snapshot reports the problem, if it matters there.
            return Optional.empty();
        }
    }

    private static Path located(Path path) throws InterruptedException {
        try {
            return SnapshotFile.locate(path);
        } catch (IOException _) {
            return path;
        }
    }

    private static Backup recover(DataDirectory directory, long revision, DoubleConsumer progress)
            throws IOException, InterruptedException {
        TemporaryPath file = TemporaryPath.file("recovered");
        try {
            file.deleteOnExit();
            RecoveryReport report = new DeadMember(directory).recover(file.path(), revision, progress);
            return new Backup(file.path(), Optional.of(report), Optional.empty(), Optional.of(file));
        } catch (IOException | InterruptedException | RuntimeException e) {
            file.tryDelete();
            throw e;
        }
    }

    /** Returns empty if the database is missing or damaged. */
    private static Optional<LaterWrites> laterWrites(DataDirectory directory) throws IOException, InterruptedException {
        if (!Files.isRegularFile(directory.database())) {
            return Optional.empty();
        }
        try (SnapshotFile database = SnapshotFile.open(directory.database(), _ -> {})) {
            database.verifyPages();
            return Optional.of(database.laterWrites());
        } catch (SnapshotException _) {
            return Optional.empty();
        }
    }

    private static Backup asGiven(Path path, Optional<RecoveryException> refusal) {
        return new Backup(path, Optional.empty(), refusal, Optional.empty());
    }

    /**
     * Deletes a recovered file. A reader that has opened it can continue. Windows cannot delete it while it is open; it
     * then goes with the next call, or when the JVM exits.
     */
    @Override
    public void close() {
        temporary.ifPresent(TemporaryPath::tryDelete);
    }
}
