package io.e3fx.node.machine;

/** The command was submitted, but no response arrived in time. It may have been committed, or may still be. */
public final class CommitUnknownException extends Exception {
    public CommitUnknownException(String message) {
        super(message);
    }
}
