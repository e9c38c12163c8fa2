package io.e3fx.launcher.cli.etcdctl.v2.session;

/** The exit statuses of etcdctl for the v2 API. */
public final class CtlExitCode {
    public static final int OK = 0;
    public static final int BAD_ARGUMENTS = 1;

    /** The exit status of any failed member, user or role command. */
    public static final int FAILED = 1;

    static final int BAD_CONNECTION = 2;
    public static final int UNKNOWN_COMMAND = 3;
    static final int SERVER_ERROR = 4;
    public static final int NOT_HEALTHY = 5;

    private CtlExitCode() {}
}
