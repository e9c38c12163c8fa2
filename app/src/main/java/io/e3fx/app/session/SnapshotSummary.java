package io.e3fx.app.session;

import io.e3fx.snapshot.LaterWrites;
import java.nio.file.Path;

/**
 * What identifies an open snapshot.
 *
 * @param path the file or data directory that was opened
 * @param compactedRevision 0 if it was never compacted
 * @param databaseBytes uncompressed, with free pages
 * @param keyCount at its revision
 * @param hasHash whether it has a SHA-256, which was verified
 * @param laterWrites what it lacks of its member's WAL
 */
public record SnapshotSummary(
        Path path,
        long revision,
        long compactedRevision,
        long databaseBytes,
        long keyCount,
        boolean hasHash,
        LaterWrites laterWrites) {

    /** The name of the file; the whole path of a member's database, since all of those have the same name. */
    public String name() {
        Path name = path.getFileName();
        return name == null || name.toString().equals("db") ? path.toString() : name.toString();
    }
}
