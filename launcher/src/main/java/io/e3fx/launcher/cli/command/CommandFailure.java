package io.e3fx.launcher.cli.command;

import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.spec.ClusterName;

/** Thrown when a command fails. The message is a single line for the user. */
public final class CommandFailure extends Exception {

    private static final long serialVersionUID = 1L;

    private final int exitCode;

    public CommandFailure(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    public static CommandFailure notRunning(KnownCluster cluster) {
        return new CommandFailure(
                ExitCode.NOT_RUNNING,
                "cluster '" + cluster.name() + "' is not running: start it with '"
                        + ClusterName.commandLine("up", cluster.name()) + "'");
    }

    public int exitCode() {
        return exitCode;
    }
}
