package io.e3fx.launcher.cli.etcdctl.v3;

/** Thrown to exit a command with an error message and a status. */
final class V3CommandException extends Exception {

    // etcdctl's exit statuses.
    static final int FAILED = 1;
    static final int NO_CONNECTION = 2;
    static final int BAD_INPUT = 3;
    static final int NOT_SUPPORTED = 4;
    static final int CANCELLED_BY_SERVER = 5;
    static final int BAD_ARGUMENTS = 128;

    private final int status;

    V3CommandException(int status, String problem) {
        super(problem);
        this.status = status;
    }

    /** Creates a failure with the status {@link #FAILED}. */
    V3CommandException(String problem) {
        this(FAILED, problem);
    }

    static V3CommandException badArguments(String problem) {
        return new V3CommandException(BAD_ARGUMENTS, problem);
    }

    int status() {
        return status;
    }
}
