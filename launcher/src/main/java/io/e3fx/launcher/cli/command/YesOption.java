package io.e3fx.launcher.cli.command;

import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.text.Sizes;
import java.io.IOException;
import picocli.CommandLine.Option;

/** The {@code --yes} option of a destructive command. */
public final class YesOption {

    @Option(
            names = {"-y", "--yes"},
            description = "Do not prompt for confirmation; required when there is no terminal.")
    private boolean given;

    /**
     * Prompts before the cluster's data is deleted, unless {@code --yes} was given.
     *
     * @throws CommandFailure if the user declines, there is no terminal, or the cluster is running
     */
    public void confirmWipe(CommandContext context, KnownCluster known) throws CommandFailure, IOException {
        if (isRunning(known)) {
            throw new CommandFailure("cluster '" + known.name() + "' is running: stop it with 'e3fx down "
                    + known.name() + "' before deleting its data");
        }
        confirm(
                context,
                "the data of cluster '" + known.name() + "' (" + Sizes.text(known.sizeBytes()) + " in " + known.folder()
                        + ")");
    }

    /**
     * Prompts before {@code what} is deleted, unless {@code --yes} was given.
     *
     * @throws CommandFailure if the user declines or there is no terminal
     */
    public void confirm(CommandContext context, String what) throws CommandFailure, IOException {
        if (given) {
            return;
        }
        if (!context.console().isTerminal()) {
            throw new CommandFailure(
                    "this deletes " + what + ": pass --yes to confirm, because there is no terminal for a prompt");
        }
        if (!context.console().confirm("Delete " + what + "?")) {
            throw new CommandFailure("cancelled, nothing was deleted");
        }
    }

    /**
     * Returns whether the cluster is running. Returns false for a cluster that is already shutting down, because the
     * calling command will wait for its members to exit.
     */
    private static boolean isRunning(KnownCluster known) {
        try {
            ClusterStatus status = known.readStatus();
            return switch (status.ownership()) {
                case OWNED, DETACHED -> status.isRunning();
                case NONE -> false;
            };
        } catch (ClusterException _) {
            // The cluster's file is corrupt, so no member is known to be running.
            return false;
        }
    }
}
