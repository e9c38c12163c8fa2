package io.e3fx.launcher.cli.command;

import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.FailureText;

/** Thrown when a command fails. The message is a single line for the user. */
public final class CommandFailure extends Exception {

    private final int exitCode;

    public CommandFailure(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Creates a failure with the status {@link ExitCode#FAILED}. */
    public CommandFailure(String message) {
        this(ExitCode.FAILED, message);
    }

    /** Describes a failure of a command that has {@link ConnectionFlags}, and names the option if a login is missing. */
    public static String describe(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof EtcdException rejection && rejection.is(FailureCause.NO_USER)) {
                return FailureText.of(failure) + "; the cluster has auth enabled: log in with --user NAME";
            }
        }
        return FailureText.of(failure);
    }

    public int exitCode() {
        return exitCode;
    }
}
