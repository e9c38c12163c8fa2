package io.e3fx.launcher.cli;

import io.e3fx.launcher.cluster.ClusterName;
import io.e3fx.launcher.cluster.KnownCluster;

/** Thrown when a command fails. The message is a single line for the user. */
final class CommandFailure extends Exception {

    private static final long serialVersionUID = 1L;

    private final int exitCode;

    CommandFailure(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    static CommandFailure notRunning(KnownCluster cluster) {
        return new CommandFailure(
                ExitCode.NOT_RUNNING,
                "cluster '" + cluster.name() + "' is not running: start it with '" + ClusterName.commandLine("up", cluster.name())
                        + "'");
    }

    int exitCode() {
        return exitCode;
    }
}
