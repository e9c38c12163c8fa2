package io.e3fx.launcher.cli;

import io.e3fx.launcher.cluster.ClusterException;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.text.Sizes;
import java.io.IOException;
import picocli.CommandLine.Option;

/** The option {@code --yes} of a command that deletes. */
final class YesOption {

    @Option(
            names = {"-y", "--yes"},
            description = "Do not prompt before deleting; required when there is no terminal.")
    private boolean given;

    /**
     * Returns when the data of this cluster may be deleted.
     *
     * @throws CommandFailure when the user says no, cannot be asked, or the cluster runs
     */
    void confirmWipe(CommandContext place, KnownCluster known) throws CommandFailure, IOException {
        if (isRunning(known)) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "cluster '" + known.name() + "' is running: stop it with 'e3fx down " + known.name()
                            + "' before deleting its data");
        }
        confirm(
                place,
                "the data of cluster '" + known.name() + "' (" + Sizes.text(known.sizeBytes()) + " in " + known.folder()
                        + ")");
    }

    /**
     * The same about this, of something that may run.
     *
     * @throws CommandFailure when the user says no, or cannot be asked
     */
    void confirm(CommandContext place, String what) throws CommandFailure, IOException {
        if (given) {
            return;
        }
        if (!place.console().isTerminal()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "this deletes " + what + ": pass --yes to confirm, because there is no terminal for a prompt");
        }
        if (!place.console().confirm("Delete " + what + "?")) {
            throw new CommandFailure(ExitCode.FAILED, "cancelled, nothing was deleted");
        }
    }

    /** A cluster that is ending counts as stopped here; the command waits for its end later. */
    private static boolean isRunning(KnownCluster known) {
        try {
            ClusterStatus seen = known.look();
            return switch (seen.keeping()) {
                case OWNED -> true;
                case DETACHED -> seen.isRunning();
                case NONE -> false;
            };
        } catch (ClusterException _) {
            // Damaged: nothing is known to run.
            return false;
        }
    }
}
