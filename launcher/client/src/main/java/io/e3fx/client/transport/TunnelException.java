package io.e3fx.client.transport;

import java.net.ConnectException;

/** A tunnel does not lead to the member. Unlike for a refused connection, the message says why. */
public final class TunnelException extends ConnectException {
    private static final long serialVersionUID = 1L;

    public TunnelException(String problem) {
        super(problem);
    }
}
