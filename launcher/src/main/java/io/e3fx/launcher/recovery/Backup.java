package io.e3fx.launcher.recovery;

import io.e3fx.snapshot.DataDirectory;
import io.e3fx.snapshot.LaterWrites;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.Wal;
import io.e3fx.snapshot.recovery.RecoveryException;
import io.e3fx.snapshot.recovery.RecoveryReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.DoubleConsumer;

/**
 * The most complete state of whatever the user names as a backup. A data directory is recovered into a temporary file,
 * which only the user can read, and which closing deletes. Immutable.
 *
 * @param file what to open with {@link SnapshotFile}: the recovered file, or else the path that the user gave
 * @param report present if {@code file} was recovered
 * @param refusal why a data directory could not be recovered, so that only its database can be read
 */
public record Backup(Path file, Optional<RecoveryReport> report, Optional<RecoveryException> refusal)
        implements AutoCloseable {

    /**
     * Recovers a data directory if its database is unreadable, or may lack writes that are in its WAL. Blocks; interrupt
     * the thread to cancel.
     */
    public static Backup open(Path path, DoubleConsumer progress) throws IOException, InterruptedException {
        Optional<DataDirectory> found = directoryWithWal(path, progress);
        if (found.isEmpty()) {
            return asGiven(path, Optional.empty());
        }
        try (DataDirectory directory = found.get()) {
            return isComplete(directory)
                    ? asGiven(path, Optional.empty())
                    : recover(new DeadMember(directory), 0, progress);
        } catch (RecoveryException refusal) {
            return asGiven(path, Optional.of(refusal));
        }
    }

    /** Returns the data directory at the path, if there is exactly one and it has a WAL. The caller closes it. */
    public static Optional<DataDirectory> directoryWithWal(Path path, DoubleConsumer progress)
            throws InterruptedException {
        Optional<DataDirectory> found = Optional.empty();
        try {
            found = DataDirectory.open(path, progress);
            if (found.isPresent() && !Wal.files(found.get().wal()).isEmpty()) {
                return found;
            }
        } catch (IOException _) {
            // Opening the path as a snapshot reports the problem, if it matters there.
        }
        found.ifPresent(DataDirectory::close);
        return Optional.empty();
    }

    /** Recovers a member at a revision, or at the newest for 0. */
    public static Backup recover(DeadMember member, long revision, DoubleConsumer progress)
            throws IOException, InterruptedException {
        Path file = Files.createTempFile("e3fx-recovered-", ".db");
        file.toFile().deleteOnExit();
        try {
            return new Backup(file, Optional.of(member.recover(file, revision, progress)), Optional.empty());
        } catch (IOException | InterruptedException | RuntimeException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    private static boolean isComplete(DataDirectory directory) throws IOException, InterruptedException {
        if (!Files.isRegularFile(directory.database())) {
            return false;
        }
        try (SnapshotFile database = SnapshotFile.open(directory.database(), _ -> {})) {
            if (!(database.laterWrites() instanceof LaterWrites.None)) {
                return false;
            }
            database.forEachChange(_ -> {}, _ -> {});
            return true;
        } catch (SnapshotException _) {
            return false;
        }
    }

    private static Backup asGiven(Path path, Optional<RecoveryException> refusal) {
        return new Backup(path, Optional.empty(), refusal);
    }

    /** Deletes a recovered file. Windows cannot delete it while it is open; it then goes when the process exits. */
    @Override
    public void close() {
        if (report.isPresent()) {
            var _ = file.toFile().delete();
        }
    }
}
