package io.e3fx.launcher.cli.cluster;

import io.e3fx.launcher.cli.command.ClusterArgument;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.command.YesOption;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.StoppedCluster;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code e3fx reset}: deletes the data of a stopped cluster. */
@Command(
        name = "reset",
        description = {
            "Delete the keys, member identities and logs of a stopped cluster.",
            "Its member count and ports are kept for the next 'up'."
        },
        footer = {"", "Examples:", "  e3fx reset", "  e3fx reset demo --yes", "  e3fx reset demo --forget"})
public final class ResetCommand extends Subcommand {

    @Mixin
    private final ClusterArgument cluster = new ClusterArgument();

    @Mixin
    private final YesOption yes = new YesOption();

    @Option(
            names = "--forget",
            description = "Delete the whole cluster directory, including the member count and ports.")
    private boolean forget;

    public ResetCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws CommandFailure, ClusterException, InterruptedException, IOException {
        KnownCluster known = context.existingCluster(cluster.name());
        yes.confirmWipe(context, known);
        if (forget) {
            new StoppedCluster(known).wipe(StoppedCluster.Extent.EVERYTHING);
            context.console().out().println(known.name() + ": deleted, including its size and ports");
        } else {
            new StoppedCluster(known).wipe(StoppedCluster.Extent.DATA);
            context.console()
                    .out()
                    .println(known.name() + ": data deleted; '" + ClusterName.commandLine("up", known.name())
                            + "' bootstraps the cluster again");
        }
        return ExitCode.OK;
    }
}
