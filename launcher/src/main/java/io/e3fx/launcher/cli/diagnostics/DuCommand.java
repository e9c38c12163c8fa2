package io.e3fx.launcher.cli.diagnostics;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.cli.command.BackupFile;
import io.e3fx.launcher.cli.command.ClusterArgument;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.JsonOption;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.command.TargetOptions;
import io.e3fx.launcher.cli.terminal.ProgressLine;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.health.FactsReader;
import io.e3fx.launcher.usage.ClusterScan;
import io.e3fx.launcher.usage.SnapshotUsage;
import io.e3fx.launcher.usage.Usage;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotIndex;
import io.e3fx.snapshot.recovery.RecoveryReport;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code e3fx du}: reports the space usage of the v3 database of a cluster or a snapshot. */
@Command(
        name = "du",
        description = {
            "Show what fills the database of a cluster or a snapshot file.",
            "A scan of a cluster reads every v3 key and value once, at one revision, in a quarter of the member's time."
        },
        exitCodeListHeading = "%nExit statuses:%n",
        exitCodeList = {
            "0:done",
            "1:the cluster or the file cannot be read, or the revision was compacted during the scan",
            "2:invalid arguments",
            "3:the cluster is not running"
        },
        footer = {
            "",
            "Examples:",
            "  e3fx du",
            "  e3fx du backup.db --prefix /registry/ --depth 1",
            "  e3fx du --endpoints https://10.0.0.1:2379 --cacert ca.pem --user root --json"
        })
public final class DuCommand extends Subcommand {

    @Mixin
    private final ClusterArgument cluster = new ClusterArgument();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description =
                    "Snapshot, archive or folder to read instead of a cluster; may also be given in place of NAME.")
    private Optional<Path> file = Optional.empty();

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Count only the keys with this prefix.")
    private String prefix = "";

    @Option(
            names = {"-d", "--depth"},
            paramLabel = "N",
            description = "Levels of prefixes to print (default: 2).")
    private int depth = 2;

    @Option(names = "--top", paramLabel = "N", description = "Number of keys in each list (default: 10).")
    private int top = 10;

    @Mixin
    private final TargetOptions target;

    public DuCommand(CommandContext context) {
        super(context);
        this.target = new TargetOptions(context);
    }

    @Override
    public Integer call() throws CommandFailure, ClusterException, IOException, InterruptedException {
        validate();
        Optional<Path> snapshot = file.isPresent() ? file : fileInPlaceOfName();
        DuReport report = new DuReport(
                snapshot.isPresent() ? read(snapshot.get()) : scan(target.resolve(cluster.name())), depth, top);
        context.print(json.isEnabled() ? List.of(JsonOption.text(report.json())) : report.lines(context.colours()));
        return ExitCode.OK;
    }

    private void validate() {
        if (Stream.of(cluster.name(), target.endpoints(), file)
                        .filter(Optional::isPresent)
                        .count()
                > 1) {
            throw invalid("specify only one of a local cluster, --endpoints and --file");
        }
        if (depth < 0) {
            throw invalid("--depth must not be negative");
        }
        if (top < 0 || top > Usage.MAX_RANKED_KEYS) {
            throw invalid("--top must be between 0 and " + Usage.MAX_RANKED_KEYS);
        }
        target.validate();
    }

    /**
     * Returns the command's argument as a path if it seems to name a snapshot file rather than a cluster. Returns empty
     * if a cluster of that name exists.
     */
    private Optional<Path> fileInPlaceOfName() {
        return cluster.name()
                .filter(name -> !ClusterName.isValid(name)
                        || (!context.home().cluster(name).exists() && (name.contains(".") || new File(name).exists())))
                .map(Path::of);
    }

    private Usage read(Path path) throws CommandFailure, IOException, InterruptedException {
        try (BackupFile backup = new BackupFile(context)) {
            SnapshotIndex index = backup.index(path);
            try (SnapshotFile _ = index.file()) {
                long databaseBytes = backup.report()
                        .map(RecoveryReport::databaseBytes)
                        .orElse(index.file().databaseBytes());
                return SnapshotUsage.of(index, databaseBytes, Bytes.of(prefix), target.separator());
            }
        }
    }

    private Usage scan(TargetOptions.Target scanned) throws CommandFailure, InterruptedException {
        try (V3Client client = scanned.connect();
                ProgressLine progress = new ProgressLine(context.console())) {
            return new ClusterScan(client, new FactsReader(scanned.options(), Optional.empty())::metrics)
                    .run(Bytes.of(prefix), target.separator(), (keys, known) -> progress.show("Scanned", keys, known));
        } catch (EtcdException e) {
            boolean isCompacted = e.is(EtcdException.Reason.COMPACTED);
            throw new CommandFailure(
                    isCompacted
                            ? "the revision was compacted during the scan: try again, with a longer --prefix, or on a"
                                    + " snapshot file"
                            : CommandFailure.describe(e));
        }
    }
}
