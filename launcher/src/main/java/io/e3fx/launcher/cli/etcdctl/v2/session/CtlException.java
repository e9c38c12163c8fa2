package io.e3fx.launcher.cli.etcdctl.v2.session;

/** A client-side failure of a command: invalid arguments or a timeout. */
public final class CtlException extends Exception {

    /** The kind of the failure, which decides the exit status. */
    enum Kind {
        /** The arguments are invalid. */
        ARGUMENTS,
        /** The command took longer than {@code --total-timeout}. */
        DEADLINE
    }

    private final Kind kind;
    private final String problem;

    private CtlException(Kind kind, String problem) {
        super(problem);
        this.kind = kind;
        this.problem = problem;
    }

    public static CtlException badArguments(String problem) {
        return new CtlException(Kind.ARGUMENTS, problem);
    }

    static CtlException deadlineExceeded() {
        return new CtlException(Kind.DEADLINE, "context deadline exceeded");
    }

    public String problem() {
        return problem;
    }

    Kind kind() {
        return kind;
    }
}
