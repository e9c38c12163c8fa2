package io.e3fx.app.session;

import io.e3fx.snapshot.LaterWrites;
import java.nio.file.Path;

/**
 * Describes an open snapshot.
 *
 * @param path the file or data directory that was opened
 * @param compactedRevision 0 if the store was never compacted
 * @param databaseBytes the uncompressed size, including free pages
 * @param keyCount the number of keys at the snapshot's revision
 * @param hasHash whether the file has a SHA-256, which was verified
 * @param laterWrites writes in the member's WAL that the database lacks
 */
public record SnapshotSummary(
        Path path,
        long revision,
        long compactedRevision,
        long databaseBytes,
        long keyCount,
        boolean hasHash,
        LaterWrites laterWrites) {

    /**
     * Returns the snapshot's display name, which is normally its file name. Every member's database file is named
     * {@code db}, so for such a file returns the full path.
     */
    public String name() {
        Path name = path.getFileName();
        return name == null || name.toString().equals("db") ? path.toString() : name.toString();
    }
}
