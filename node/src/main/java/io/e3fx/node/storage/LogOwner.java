package io.e3fx.node.storage;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import io.e3fx.node.cluster.DataId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The file in a log's folder that says to which data directory the log belongs. A log may be on a disk of its own; a member
 * whose log is gone has forgotten its votes.
 *
 * @param log the folder of the log
 */
record LogOwner(Path log) {
    private static final String OWNER = "owner";

    /** Makes the folder, and writes down its data directory. */
    void write(DataId data) throws IOException {
        Folders.createPrivate(log);
        AtomicFile.write(log.resolve(OWNER), data.text() + "\n");
    }

    /**
     * At a later start.
     *
     * @throws IOException with one line for the user: this is not the log that the member had
     */
    void check(Identity identity) throws IOException {
        Path owner = log.resolve(OWNER);
        if (Files.exists(owner)) {
            String text = Files.readString(owner).strip();
            if (!DataId.parse(text).equals(Optional.of(identity.data()))) {
                throw new IOException("the log in " + log + " belongs to another data directory, not to member "
                        + identity.memberId() + "; give each member its own --wal-dir");
            }
        } else if (holdsData(log)) {
            write(identity.data()); // From a time when nobody was noted.
        } else {
            throw new IOException(
                    "the log of member " + identity.memberId() + ", which records its votes, is missing from " + log
                            + ". The member must not rejoin without it: restore the log, or remove the member and"
                            + " add it again with an empty data directory");
        }
    }

    /** An empty folder says nothing: it may be a new disk, or all that a start before left that failed. */
    static boolean holdsData(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.anyMatch(entry ->
                    !entry.endsWith("lost+found") && !entry.endsWith(OWNER) && !entry.endsWith(OWNER + ".tmp"));
        }
    }
}
