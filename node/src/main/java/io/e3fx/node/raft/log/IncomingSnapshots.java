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
 * The snapshots that leaders send. Ratis makes a folder {@code snapshot-ID} for each transfer, and renames it when the
 * snapshot is complete. It does not force the files to the disk, and leaves the folder of a broken transfer behind.
 */
final class IncomingSnapshots {
    private static final Logger log = LoggerFactory.getLogger(IncomingSnapshots.class);
    private static final String TRANSFER = "snapshot-";

    private IncomingSnapshots() {}

    /** Deletes the folders of broken transfers before another transfer begins, so that there is one at most. */
    static void deleteBroken(Path folder) throws IOException {
        for (Path transfer : transfers(folder)) {
            log.info("deleting an incomplete snapshot transfer from a leader: {}", transfer);
            Folders.delete(transfer);
        }
    }

    /** Forces the arrived files to the disk. */
    static void force(Path folder) throws IOException {
        for (Path transfer : transfers(folder)) {
            try (Stream<Path> files = Files.walk(transfer)) {
                for (Path file : files.toList()) {
                    AtomicFile.force(file);
                }
            }
        }
    }

    private static List<Path> transfers(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith(TRANSFER))
                    .toList();
        }
    }
}
