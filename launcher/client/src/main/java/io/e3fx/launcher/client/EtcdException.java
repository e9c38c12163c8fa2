package io.e3fx.launcher.client;

/** A failed request. The sealed subclasses indicate whether it may have been applied and whether a retry is safe. */
public abstract sealed class EtcdException extends Exception
        permits RefusedException, UnavailableException, OutcomeUnknownException, UnexpectedReplyException {

    private static final long serialVersionUID = 1L;

    EtcdException(String message) {
        super(message);
    }

    EtcdException(String message, Throwable cause) {
        super(message, cause);
    }
}
