package io.e3fx.launcher.cli;

/** The exit statuses of all commands except {@code ctl}, which uses those of etcdctl. */
final class ExitCode {
    static final int OK = 0;
    static final int FAILED = 1;
    static final int USAGE = 2;

    /** The command requires a running cluster. */
    static final int NOT_RUNNING = 3;

    /** The cluster is running but is not fully healthy. */
    static final int DEGRADED = 4;

    /** An experiment ran and healed, but an observation differs from the expectation. */
    static final int UNEXPECTED = 5;

    private ExitCode() {}
}
