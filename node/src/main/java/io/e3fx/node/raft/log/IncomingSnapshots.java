package io.e3fx.node.raft.log;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages snapshots received from a leader. Ratis creates a {@code snapshot-ID} directory per transfer and renames it
 * on completion, but neither syncs the files nor cleans up after an aborted transfer.
 */
final class IncomingSnapshots {
    private static final Logger log = LoggerFactory.getLogger(IncomingSnapshots.class);
    private static final String TRANSFER = "snapshot-";

    private IncomingSnapshots() {}

    /**
     * Deletes the directories of aborted transfers. Called before each new transfer, so that at most one transfer
     * directory exists.
     */
    static void deleteIncomplete(Path folder) throws IOException {
        for (Path transfer : transfers(folder)) {
            log.info("deleting an incomplete snapshot transfer from a leader: {}", transfer);
            Folders.delete(transfer);
        }
    }

    /** Syncs the received files to disk. */
    static void sync(Path folder) throws IOException {
        for (Path transfer : transfers(folder)) {
            try (Stream<Path> files = Files.walk(transfer)) {
                for (Path file : files.toList()) {
                    AtomicFile.sync(file);
                }
            }
        }
    }

    private static List<Path> transfers(Path folder) throws IOException {
        return Folders.children(folder).stream()
                .filter(file -> file.getFileName().toString().startsWith(TRANSFER))
                .toList();
    }
}
