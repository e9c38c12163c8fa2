package io.e3fx.launcher.client;

import java.io.IOException;
import java.time.Duration;

/** The request was sent, and then nothing came for too long. */
public final class NoAnswerException extends IOException {

    private static final long serialVersionUID = 1L;

    /** With a problem in a few words, for people. */
    public NoAnswerException(Duration timeout, Throwable cause) {
        super("no response within " + timeout.toMillis() + " ms", cause);
    }
}
