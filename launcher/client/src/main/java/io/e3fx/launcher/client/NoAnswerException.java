package io.e3fx.launcher.client;

import java.io.IOException;

/** The request was sent, and then nothing came for too long. */
public final class NoAnswerException extends IOException {

    private static final long serialVersionUID = 1L;

    /** With a problem in a few words, for people. */
    public NoAnswerException(String problem, Throwable cause) {
        super(problem, cause);
    }
}
