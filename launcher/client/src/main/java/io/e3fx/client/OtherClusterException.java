package io.e3fx.client;

import java.io.IOException;

/** The response came from a cluster other than the one that the connection is pinned to. */
public final class OtherClusterException extends IOException {

    private static final long serialVersionUID = 1L;

    OtherClusterException(String problem) {
        super(problem);
    }
}
