package io.e3fx.launcher.client;

import java.io.IOException;

/** Another cluster answered than the one of this connection. */
public final class OtherClusterException extends IOException {

    private static final long serialVersionUID = 1L;

    OtherClusterException(String problem) {
        super(problem);
    }
}
