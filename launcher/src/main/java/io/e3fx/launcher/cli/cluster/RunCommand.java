package io.e3fx.launcher.cli.cluster;

import io.e3fx.launcher.cli.command.BackupFile;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.Interruption;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.terminal.ChildProcesses;
import io.e3fx.launcher.cluster.ClusterAddresses;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.StoredPassword;
import io.e3fx.launcher.cluster.TemporaryCluster;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.logs.KeptLogs;
import io.e3fx.launcher.cluster.owner.OwnerLink;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.SavedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx run}: runs one command with a temporary cluster. */
@Command(
        name = "run",
        description = {
            "Run a command, such as a test suite, with a throwaway cluster.",
            "The cluster uses free ports and is deleted afterwards, even after Ctrl+C."
        },
        showEndOfOptionsDelimiterInUsageHelp = true,
        exitCodeListHeading = "%nExit statuses, in addition to the command's own:%n",
        exitCodeList = {
            "2:invalid arguments",
            "125:the cluster could not be started",
            "127:the command could not be started",
            "130:interrupted by Ctrl+C",
            "143:terminated by SIGTERM"
        },
        footer = {
            "",
            "The command's environment has ETCDCTL_ENDPOINTS, ETCDCTL_API=3, and the variables for --tls and --auth. It also has"
                    + " E3FX_HOME and E3FX_CLUSTER, so that commands such as 'e3fx kill etcd2' act on this cluster.",
            "",
            "Test code runs such a command with a POST to E3FX_CONTROL_URL, such as /kill/leader,"
                    + " /fault/lose-responses?count=1 or /reset, and the header 'Authorization: Bearer E3FX_CONTROL_TOKEN'.",
            "",
            "Examples:",
            "  e3fx run -- go test ./...",
            "  e3fx run --keep-logs target/etcd-logs -- mvn verify",
            "  e3fx run --members 1 --from fixture.e3fx -- pytest"
        })
public final class RunCommand extends Subcommand {

    /** As in env(1) and docker run, our own failures use exit statuses that the user's command is unlikely to use. */
    private static final int CLUSTER_FAILED = 125;

    private static final int COMMAND_NOT_STARTED = 127;
    private static final int INTERRUPTED = 130;

    @Option(
            names = {"-m", "--members"},
            paramLabel = "N",
            description = "Number of members: 1, 3, 5 or 7 (default: 3).")
    private int members = 3;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description =
                    "Restore the cluster from an etcd snapshot, an etcd data directory or a file written by 'save'.")
    private Optional<Path> from = Optional.empty();

    @Option(
            names = "--keep-logs",
            paramLabel = "DIR",
            description = "If the command or the cluster fails, copy the members' logs to a new directory in DIR.")
    private Optional<Path> keepLogs = Optional.empty();

    @Mixin
    private final ClusterOptions options = new ClusterOptions();

    @Parameters(paramLabel = "COMMAND", arity = "1..*", description = "The program and its arguments.")
    private List<String> command = new ArrayList<>();

    public RunCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws CommandFailure, IOException {
        ClusterSpec wanted = clusterSpec();
        if (keepLogs.filter(path -> Files.exists(path) && !Files.isDirectory(path))
                .isPresent()) {
            throw invalid("--keep-logs: " + keepLogs.get() + " is not a directory");
        }
        try (Interruption _ = new Interruption();
                TemporaryCluster cluster = new TemporaryCluster()) {
            int status = CLUSTER_FAILED;
            try {
                status = run(cluster, wanted);
                return status;
            } finally {
                if (status != ExitCode.OK) {
                    keepLogs.ifPresent(parent -> keepLogs(cluster.home(), parent));
                }
            }
        } catch (ClusterException e) {
            if (Thread.currentThread().isInterrupted()) {
                return INTERRUPTED; // Not a failure: the interrupt may have aborted a file operation.
            }
            throw new CommandFailure(CLUSTER_FAILED, "cannot start the cluster: " + e.getMessage());
        } catch (InterruptedException _) {
            return INTERRUPTED;
        }
    }

    private int run(TemporaryCluster cluster, ClusterSpec given)
            throws CommandFailure, ClusterException, IOException, InterruptedException {
        ClusterSpec wanted = options.withMemberFlags(given, context, List.of(), List.of());
        ClusterLayout layout;
        try (BackupFile backup = new BackupFile(context)) {
            wanted = backup.complete(wanted);
            layout = cluster.start(wanted.withSeed(options.readSeed(context::warn)), NodeRuntime.find());
        }
        if (from.isPresent() && StoredPassword.isMissing(layout)) {
            context.warn("the backup has auth enabled: log in as one of its users (etcdctl --user NAME),"
                    + " or add --auth, which gives the copy's root a new password and exports it");
        }
        return await(start(cluster.home(), layout));
    }

    /** A failure is only a warning, so that it does not hide the exit status. */
    private void keepLogs(ClusterHome home, Path parent) {
        KnownCluster known = home.cluster(ClusterName.DEFAULT);
        try {
            List<MemberLayout> all =
                    known.exists() ? known.readStatus().layout().members() : List.of();
            KeptLogs.copy(all, parent, LocalDateTime.now(ZoneId.systemDefault()))
                    .ifPresent(folder -> context.console()
                            .err()
                            .println("e3fx: the members' logs are in " + folder.toAbsolutePath()));
        } catch (IOException e) {
            context.warn("cannot keep the members' logs: " + ClusterException.reason(e));
        } catch (ClusterException e) {
            context.warn("cannot keep the members' logs: " + e.getMessage());
        }
    }

    private ClusterSpec clusterSpec() {
        return fromArguments(() -> options.applyTo(
                new ClusterSpec(OptionalInt.of(members), OptionalInt.empty(), from.map(SavedCluster::new))));
    }

    private Process start(ClusterHome home, ClusterLayout layout) throws CommandFailure, ClusterException, IOException {
        KnownCluster known = home.cluster(ClusterName.DEFAULT);
        ClusterAddresses addresses = known.addresses(known.readStatus());
        addresses.warnings().forEach(context::warn);
        ProcessBuilder builder = new ProcessBuilder(command);
        EnvCommand.staleVariables(
                        context.environment(), layout.settings().security().auth())
                .forEach(builder.environment()::remove);
        builder.environment()
                .putAll(EnvCommand.variables(
                        ClusterName.DEFAULT,
                        3,
                        addresses,
                        layout.access().credentials(),
                        OwnerLink.read(new ClusterFiles(layout.folder()).commandPortFile())));
        builder.environment().put("E3FX_HOME", home.root().toString());
        if (context.console().isProcessConsole()) {
            builder.redirectInput(ProcessBuilder.Redirect.INHERIT);
        }
        try {
            return context.console().start(builder);
        } catch (IOException e) {
            throw new CommandFailure(COMMAND_NOT_STARTED, String.valueOf(e.getMessage()));
        }
    }

    private int await(Process process) throws InterruptedException {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            // The cluster is stopped only afterwards, so that the processes can still use it while they clean up.
            ChildProcesses.stopAfterSignal(process, context.console());
            throw e;
        }
    }
}
