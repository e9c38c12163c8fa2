package io.e3fx.launcher.cli.command;

import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.SnapshotIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Opens the backup that a command reads instead of a cluster. */
public final class BackupFile {
    private BackupFile() {}

    /** Verifies and indexes a backup, and warns if it may lack the latest writes. The caller closes the index's file. */
    public static SnapshotIndex open(Path path, CommandContext context)
            throws CommandFailure, IOException, InterruptedException {
        if (!Files.exists(path)) {
            throw new CommandFailure(ExitCode.FAILED, "no such file: " + path);
        }
        try {
            SnapshotIndex index = SnapshotIndex.open(
                    path,
                    Runtime.getRuntime().maxMemory() / 3 * 2,
                    Thread.ofPlatform().name("snapshot-hash").daemon()::start,
                    _ -> {});
            context.warnOfLaterWrites(path, index.file().laterWrites());
            return index;
        } catch (SnapshotException e) {
            throw new CommandFailure(ExitCode.FAILED, path + ": " + e.getMessage());
        }
    }
}
