package io.e3fx.launcher.cli;

/** The exit statuses of the commands; those of {@code ctl} are etcdctl's. */
final class ExitCode {
    static final int OK = 0;
    static final int FAILED = 1;
    static final int USAGE = 2;

    /** The command needs a cluster that runs. */
    static final int NOT_RUNNING = 3;

    /** The cluster runs, though not all of its members serve. */
    static final int DEGRADED = 4;

    /** An experiment ran and healed, but an observation differs from the expectation. */
    static final int UNEXPECTED = 5;

    private ExitCode() {}
}
