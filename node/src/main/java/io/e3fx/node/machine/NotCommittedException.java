package io.e3fx.node.machine;

/** The command was not committed and never will be, so it is safe to retry. */
public final class NotCommittedException extends Exception {
    /** The message prefix for a command that exceeds another member's size limit. That member's ID is appended. */
    public static final String TOO_LARGE = "etcdserver: request is too large for member ";

    public NotCommittedException(String message) {
        super(message);
    }
}
