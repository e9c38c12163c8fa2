package io.e3fx.launcher.cli.command;

import static io.e3fx.launcher.recovery.RecoveryText.ENGLISH;

import io.e3fx.launcher.cli.terminal.ProgressLine;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.SavedCluster;
import io.e3fx.launcher.recovery.Backup;
import io.e3fx.snapshot.LaterWrites;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.SnapshotIndex;
import io.e3fx.snapshot.recovery.RecoveryReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Opens the backup that a command reads or restores, and says on standard error what was recovered and what may be
 * missing. Closing deletes a recovered copy. Confined to the command's thread.
 */
public final class BackupFile implements AutoCloseable {
    private final CommandContext context;
    private Optional<Backup> opened = Optional.empty();

    public BackupFile(CommandContext context) {
        this.context = context;
    }

    /** Verifies and indexes a backup. The caller closes the index's file. */
    public SnapshotIndex index(Path path) throws CommandFailure, IOException, InterruptedException {
        if (!Files.exists(path)) {
            throw new CommandFailure("no such file: " + path);
        }
        try (Interruption _ = new Interruption();
                Backup backup = open(path)) {
            SnapshotIndex index = SnapshotIndex.open(
                    backup.file(),
                    Runtime.getRuntime().maxMemory() / 3 * 2,
                    Thread.ofPlatform().name("snapshot-hash").daemon()::start,
                    _ -> {});
            index.file().laterWrites().warning(path).ifPresent(context::warn);
            return index;
        } catch (SnapshotException e) {
            throw new CommandFailure(path + ": " + e.getMessage());
        }
    }

    /** Validates the spec's snapshot, if it has one, and replaces it with the most complete state. */
    public ClusterSpec complete(ClusterSpec spec) throws ClusterException, InterruptedException {
        if (spec.snapshot().isEmpty()) {
            return spec;
        }
        Path path = spec.snapshot().get().file();
        try (Interruption _ = new Interruption()) {
            Path file = open(path).file();
            ClusterSpec complete = spec.withSnapshot(new SavedCluster(file));
            complete.checkSnapshot();
            LaterWrites.of(file).warning(path).ifPresent(context::warn);
            return complete;
        }
    }

    /** Returns the report, if the backup was recovered. */
    public Optional<RecoveryReport> report() {
        return opened.flatMap(Backup::report);
    }

    private Backup open(Path path) throws InterruptedException {
        Backup backup;
        try (ProgressLine progress = new ProgressLine(context.console())) {
            backup = Backup.open(path, share -> progress.show("Reading", share));
        }
        opened = Optional.of(backup);
        backup.report().ifPresent(report -> {
            context.console().err().println("e3fx: " + path + ": " + String.join(" ", ENGLISH.outcome(report)));
            ENGLISH.warnings(report).forEach(context::warn);
        });
        backup.refusal().ifPresent(refusal -> {
            context.warn(path + ": the WAL was not replayed: " + refusal.getMessage());
            ENGLISH.damage(refusal.damage()).forEach(context::warn);
        });
        return backup;
    }

    @Override
    public void close() {
        opened.ifPresent(Backup::close);
    }
}
