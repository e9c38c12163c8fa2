package io.e3fx.app.session;

import io.e3fx.launcher.recovery.Backup;
import io.e3fx.snapshot.LaterWrites;
import io.e3fx.snapshot.recovery.RecoveryException;
import io.e3fx.snapshot.recovery.RecoveryReport;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Describes an open snapshot.
 *
 * @param path the file or data directory that was opened
 * @param requestedRevision where a recovery was to stop, or {@link Backup#NEWEST}
 * @param compactedRevision 0 if the store was never compacted
 * @param databaseBytes the uncompressed size, including free pages. After a recovery, that of the member's own
 *     database, or 0 if it is unreadable or belongs to another revision
 * @param keyCount the number of keys at the snapshot's revision
 * @param isKubernetes whether a sample of the values has one that Kubernetes stored
 * @param hasHash whether the file has a SHA-256, which was verified
 * @param laterWrites writes in the member's WAL that the database lacks
 * @param report present if a data directory was recovered
 * @param refusal why a data directory was not recovered
 */
public record SnapshotSummary(
        Path path,
        long requestedRevision,
        long revision,
        long compactedRevision,
        long databaseBytes,
        long keyCount,
        boolean isKubernetes,
        boolean hasHash,
        LaterWrites laterWrites,
        Optional<RecoveryReport> report,
        Optional<RecoveryException> refusal) {

    /**
     * Returns the snapshot's display name, which is normally its file name. Every member's database file is named
     * {@code db}, so for such a file returns the full path.
     */
    public String name() {
        Path name = path.getFileName();
        return name == null || name.toString().equals("db") ? path.toString() : name.toString();
    }
}
