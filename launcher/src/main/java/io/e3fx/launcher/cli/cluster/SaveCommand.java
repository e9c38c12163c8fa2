package io.e3fx.launcher.cli.cluster;

import io.e3fx.launcher.cli.command.ClusterArgument;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.command.YesOption;
import io.e3fx.launcher.cluster.ClusterSetup;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.LastSnapshot;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.RunningCluster;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.text.Sizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code e3fx save FILE}: saves a cluster's data to a file. */
@Command(
        name = "save",
        description = {
            "Save a cluster's keys, history, users and roles to a file.",
            "'up NAME --from FILE' restores the file into a new cluster.",
            "A stopped cluster is started temporarily."
        },
        exitCodeListHeading = "%nExit statuses:%n",
        exitCodeList = {
            "0:the file was written and synced to disk",
            "1:the file could not be written, there is no quorum, or the cluster does not exist",
            "2:invalid arguments"
        },
        footer = {
            "",
            "Examples:",
            "  e3fx save monday.e3fx",
            "  e3fx save monday.e3fx demo && e3fx up copy --from monday.e3fx"
        })
public final class SaveCommand extends Subcommand {

    /** How long to wait for the remaining members once the first member is ready. */
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(5);

    @Parameters(index = "0", paramLabel = "FILE", description = "Output file; prompts before overwriting.")
    private Path file = Path.of("");

    @Mixin
    private final ClusterArgument cluster = new ClusterArgument();

    @Mixin
    private final YesOption yes = new YesOption();

    public SaveCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws CommandFailure, ClusterException, InterruptedException, IOException {
        KnownCluster known = context.existingCluster(cluster.name());
        if (Files.isRegularFile(file)) {
            yes.confirm(context, "the contents of " + file);
        } else if (Files.exists(file) || !Files.isDirectory(file.resolveSibling("."))) {
            throw new CommandFailure(
                    file + " is not a regular file, or its directory does not exist: specify another path");
        }
        if (known.readStatus().isRunning()) {
            new ClusterSetup(known.folder()).requireFinished();
            new RunningCluster(known).save(file);
        } else {
            context.console().err().println("The cluster is not running. Starting it temporarily…");
            try (LocalCluster started = LocalCluster.open(known.folder(), NodeRuntime.find(), _ -> {})) {
                started.start();
                started.awaitReady(READY_TIMEOUT);
                new RunningCluster(known).save(file);
            }
        }
        new LastSnapshot(known).set(file);
        context.console()
                .out()
                .println(known.name() + ": saved to " + file + " (" + Sizes.text(Files.size(file)) + ")");
        return ExitCode.OK;
    }
}
