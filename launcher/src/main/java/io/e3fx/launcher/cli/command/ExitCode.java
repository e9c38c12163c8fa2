package io.e3fx.launcher.cli.command;

/** The exit statuses of all commands except {@code ctl} and {@code etcdctl}, which use etcdctl's statuses. */
public final class ExitCode {
    public static final int OK = 0;
    public static final int FAILED = 1;
    public static final int USAGE = 2;

    /** The command requires a running cluster. */
    public static final int NOT_RUNNING = 3;

    /** The cluster is running but is not fully healthy. */
    public static final int DEGRADED = 4;

    /** An experiment completed and the cluster recovered, but an observation differed from the expected result. */
    public static final int UNEXPECTED = 5;

    /** A recovery wrote its file, which may lack acknowledged writes or be inexact. */
    public static final int PARTIAL = 6;

    private ExitCode() {}
}
