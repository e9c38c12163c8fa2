package io.e3fx.launcher.client;

import java.io.IOException;

/** The request never left: no connection came about, or the member did not show that it may be sent there. */
public final class NotSentException extends IOException {

    private static final long serialVersionUID = 1L;

    /** With a problem in a few words, for people. */
    public NotSentException(String problem, Throwable cause) {
        super(problem, cause);
    }
}
