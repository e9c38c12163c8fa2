package io.e3fx.launcher.cli.cluster;

import io.e3fx.launcher.cli.command.ClusterArgument;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.RunningCluster;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code e3fx down}: stops a cluster, whether it has an owner process or is detached. */
@Command(
        name = "down",
        description = {
            "Stop all members of a cluster and keep their data.",
            "If 'up' is running the cluster in another terminal, it exits."
        },
        exitCodeListHeading = "%nExit statuses:%n",
        exitCodeList = {
            "0:all members are stopped",
            "1:the cluster does not exist or could not be stopped",
            "2:invalid arguments",
            "3:the cluster is not running"
        },
        footer = {"", "Examples:", "  e3fx down", "  e3fx down demo"})
public final class DownCommand extends Subcommand {

    @Mixin
    private final ClusterArgument cluster = new ClusterArgument();

    public DownCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws CommandFailure, ClusterException, InterruptedException {
        KnownCluster known = context.existingCluster(cluster.name());
        String done = new RunningCluster(known).execute(new ClusterCommand.Down(), NodeRuntime.find());
        context.console().out().println(known.name() + ": " + done);
        return ExitCode.OK;
    }
}
