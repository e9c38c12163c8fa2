package io.e3fx.app.ssh;

import java.util.List;
import java.util.function.BiFunction;

/**
 * Why a tunnel is down.
 *
 * @param details what ssh reported; may be empty
 */
public record SshFailure(SshHost host, Kind kind, String details) {

    /** The causes, grouped by remedy. */
    public enum Kind {
        /** ssh cannot be started. */
        NO_PROGRAM,
        /** The key of the host, or of a jump host, differs from the known one or is revoked. */
        CHANGED_KEY,
        /** The key is unknown, and the configuration does not allow a prompt. */
        UNKNOWN_KEY,
        /** The user has cancelled a prompt. */
        CANCELLED,
        /** The host has rejected the login. */
        DENIED,
        /** The host did not respond in time. */
        TIMED_OUT,
        /** Anything else, usually the network. */
        DISCONNECTED
    }

    /** Classifies a failure from the last output lines of an ssh process that has exited. */
    static SshFailure of(SshHost host, List<String> lines) {
        for (String line : lines) {
            if (line.startsWith("Host key verification failed")) {
                return new SshFailure(host, Kind.UNKNOWN_KEY, "");
            }
            if (line.contains("Permission denied (") || line.contains("Too many authentication failures")) {
                return new SshFailure(host, Kind.DENIED, line);
            }
        }
        return new SshFailure(
                host, Kind.DISCONNECTED, String.join(" ", lines.subList(Math.max(0, lines.size() - 2), lines.size())));
    }

    /** Returns the message for the user. {@code texts} formats a bundle key with its arguments. */
    public String describe(BiFunction<String, Object[], String> texts) {
        return (texts.apply("ssh.failure." + kind, new Object[] {host}) + " " + details).strip();
    }

    /** Whether to reconnect automatically. Repeating a rejected login could lock the account. */
    boolean isTransient() {
        return kind == Kind.TIMED_OUT || kind == Kind.DISCONNECTED;
    }
}
