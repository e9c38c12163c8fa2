package io.e3fx.launcher.cli.transfer;

import static io.e3fx.launcher.recovery.RecoveryText.ENGLISH;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.files.AtomicFile;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.Interruption;
import io.e3fx.launcher.cli.command.JsonOption;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.command.YesOption;
import io.e3fx.launcher.cli.terminal.ProgressLine;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.recovery.Backup;
import io.e3fx.launcher.recovery.DeadMember;
import io.e3fx.snapshot.DataDirectory;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.Wal;
import io.e3fx.snapshot.recovery.RecoveryException;
import io.e3fx.snapshot.recovery.RecoveryListing;
import io.e3fx.snapshot.recovery.RecoveryReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx recover}: writes a snapshot from the data directory of an etcd member that does not start. */
@Command(
        name = "recover",
        description = {
            "Get the keys out of a dead etcd member's data directory.",
            "It replays the WAL and writes a snapshot for etcdutl. The directory is never changed."
        },
        exitCodeListHeading = "%nExit statuses:%n",
        exitCodeList = {
            "0:the snapshot is exact",
            "1:nothing was written",
            "2:invalid arguments",
            "6:the snapshot was written, but may lack acknowledged writes or be inexact"
        },
        footer = {
            "",
            "Examples:",
            "  e3fx recover /var/lib/etcd recovered.db",
            "  e3fx recover /var/lib/etcd --list --prefix /registry/configmaps/",
            "  e3fx recover etcd.tar.gz before.db --revision 4711 --base nightly.db"
        })
public final class RecoverCommand extends Subcommand {
    private final ProgressLine progress;

    @Parameters(index = "0", paramLabel = "DATA_DIR", description = "etcd's data directory, or an archive of it.")
    private Path source = Path.of("");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "OUT",
            description = "Snapshot file to write; prompts before overwriting.")
    private Optional<Path> out = Optional.empty();

    @Option(names = "--wal-dir", paramLabel = "DIR", description = "Folder of the WAL, if etcd ran with --wal-dir.")
    private Optional<Path> walFolder = Optional.empty();

    @Option(
            names = "--base",
            paramLabel = "BACKUP",
            description = "Earlier backup of the same cluster, to start from if the database is unusable or too new.")
    private Optional<Path> base = Optional.empty();

    @Option(names = "--revision", paramLabel = "N", description = "Stop at this revision, even if it is compacted.")
    private Optional<Long> revision = Optional.empty();

    @Option(names = "--list", description = "Show the revisions within reach and the largest deletes; write nothing.")
    private boolean lists;

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "With --list, count only the keys with this prefix.")
    private Optional<String> prefix = Optional.empty();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final YesOption yes = new YesOption();

    public RecoverCommand(CommandContext context) {
        super(context);
        progress = new ProgressLine(context.console());
    }

    @Override
    public Integer call() throws CommandFailure, InterruptedException {
        validate();
        try (Interruption _ = new Interruption();
                progress;
                DataDirectory directory = DataDirectory.open(source, share -> progress.show("Unpacking", share))
                        .orElseThrow(() ->
                                refused(source + " has neither the member/snap/db nor the member/wal of etcd v3"))) {
            if (walFolder.isPresent() && Wal.files(walFolder.get()).isEmpty()) {
                throw refused("--wal-dir " + walFolder.get() + " has no WAL files");
            }
            DeadMember member = new DeadMember(directory, walFolder.orElse(directory.wal()), base);
            return lists ? list(member) : recover(member, out.orElseThrow());
        } catch (RecoveryException e) {
            ENGLISH.damage(e.damage()).forEach(context.console().err()::println);
            throw refused(e.getMessage() + advice(e.reason()));
        } catch (SnapshotException e) {
            throw refused(source + ": " + e.getMessage());
        } catch (IOException e) {
            throw refused(ClusterException.reason(e));
        }
    }

    private void validate() throws CommandFailure {
        if (lists ? out.isPresent() || revision.isPresent() : out.isEmpty()) {
            throw invalid(lists ? "--list takes neither OUT nor --revision" : "specify the file OUT, or --list");
        }
        if (prefix.isPresent() && !lists) {
            throw invalid("--prefix needs --list");
        }
        if (revision.orElse(1L) < 1) {
            throw invalid("--revision must be positive");
        }
        if (base.filter(Files::notExists).isPresent()) {
            throw refused("no such file: " + base.get());
        }
    }

    private String advice(RecoveryException.Reason reason) {
        return switch (reason) {
            case NO_STARTING_POINT ->
                base.isEmpty() ? "; pass an earlier backup as --base, or --wal-dir if the WAL is elsewhere" : "";
            case REVISION_OUT_OF_REACH -> base.isEmpty() ? "; earlier revisions may be within reach of a --base" : "";
            case MISMATCH, TOO_LARGE, FAILED -> "";
        };
    }

    private int list(DeadMember member) throws IOException, InterruptedException {
        RecoveryListing listing = member.list(
                ByteString.copyFrom(Bytes.parse(prefix.orElse("")).toArray()),
                share -> progress.show("Reading", share));
        progress.clear();
        context.print(
                json.isEnabled()
                        ? List.of(JsonOption.text(RecoverOutput.json(listing)))
                        : RecoverOutput.lines(listing, context));
        return ExitCode.OK;
    }

    private int recover(DeadMember member, Path file) throws CommandFailure, IOException, InterruptedException {
        checkFile(member, file);
        RecoveryReport report;
        try (AtomicFile target = AtomicFile.open(file.toAbsolutePath())) {
            report = member.recover(
                    target.temporary(), revision.orElse(0L), share -> progress.show("Recovering", share));
            target.commit();
        }
        progress.clear();
        context.print(
                json.isEnabled()
                        ? List.of(JsonOption.text(RecoverOutput.json(report, file)))
                        : RecoverOutput.lines(report, file, context));
        return report.isPartial() ? ExitCode.PARTIAL : ExitCode.OK;
    }

    private void checkFile(DeadMember member, Path file) throws CommandFailure, IOException, InterruptedException {
        Path folder = file.toAbsolutePath().resolveSibling(".");
        if (!Files.isDirectory(folder)) {
            throw refused("the directory of " + file + " does not exist");
        }
        boolean isInput = Backup.isChangedBy(source, file)
                || (base.isPresent() && Backup.isChangedBy(base.get(), file))
                || (Files.exists(member.wal()) && Files.isSameFile(folder, member.wal()));
        if (isInput) {
            throw refused(file + " would change the source: specify another output file");
        }
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            yes.confirm(context, "the contents of " + file);
        } else if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                || file.toString().equals("-")) {
            throw refused("cannot replace " + file + ": specify a regular file");
        }
    }

    private CommandFailure refused(String reason) {
        return new CommandFailure((lists ? "" : "nothing was written: ") + reason);
    }
}
