package io.e3fx.client.transport;

import java.net.ConnectException;

/** A tunnel does not lead to the member. Unlike for a refused connection, the message says why. */
public final class TunnelException extends ConnectException implements FailureCause.Classified {
    public TunnelException(String problem) {
        super(problem);
    }

    @Override
    public FailureCause failureCause() {
        return FailureCause.TUNNEL_FAILED;
    }
}
