package io.e3fx.node.storage;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import io.e3fx.node.cluster.DataId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The file in a Raft log directory that records which data directory the log belongs to. It detects a lost or swapped
 * log, which is possible if the log is on a separate disk. A member must not start without its own log, because it
 * would have forgotten its votes.
 *
 * @param log the log directory
 */
record LogOwner(Path log) {
    private static final String OWNER = "owner";

    /** Creates the log directory and records the data directory ID in it. */
    void write(DataId dataId) throws IOException {
        Folders.createPrivate(log);
        AtomicFile.write(log.resolve(OWNER), dataId.text() + "\n");
    }

    /**
     * Verifies the log directory on a restart.
     *
     * @throws IOException with a one-line message if the log is missing or belongs to another data directory
     */
    void check(Identity identity) throws IOException {
        Path owner = log.resolve(OWNER);
        if (Files.exists(owner)) {
            String text = Files.readString(owner).strip();
            if (!DataId.parse(text).equals(Optional.of(identity.dataId()))) {
                throw new IOException("the log in " + log + " belongs to another data directory, not to member "
                        + identity.memberId() + "; give each member its own --wal-dir");
            }
        } else if (!identity.isRestored() && holdsData(log)) {
            write(identity.dataId()); // Add the owner file, which earlier releases did not write.
        } else {
            throw new UnusableDataException(
                    "the log of member " + identity.memberId() + ", which records its votes, is missing from " + log
                            + ". The member must not rejoin without it: restore the log, or remove the member and"
                            + " add it again with an empty data directory");
        }
    }

    /**
     * Whether a directory contains data. Ignores the {@code lost+found} of a new disk, and the owner files that a
     * failed first start leaves behind.
     *
     * @param ignored further entries that are not data
     */
    static boolean holdsData(Path folder, String... ignored) throws IOException {
        if (!Files.exists(folder)) {
            return false;
        }
        List<String> names = Stream.concat(Stream.of("lost+found", OWNER), Stream.of(ignored))
                .flatMap(name -> Stream.of(name, name + ".tmp"))
                .toList();
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.anyMatch(entry -> names.stream().noneMatch(entry::endsWith));
        }
    }
}
