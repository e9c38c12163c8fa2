package io.e3fx.launcher.client.http;

import java.io.IOException;

/** Bytes that are not what the v2 API sends, or more of them than the limits allow. */
public final class MalformedException extends IOException {

    private static final long serialVersionUID = 1L;

    /** With what is wrong. */
    public MalformedException(String problem) {
        super(problem);
    }

    /** With what is wrong, as a parser tells it. */
    public MalformedException(String problem, Throwable cause) {
        super(problem, cause);
    }
}
