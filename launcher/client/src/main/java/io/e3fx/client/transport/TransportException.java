package io.e3fx.client.transport;

import java.io.IOException;

/** A failure at one endpoint, with a cause that the client has found itself. */
public class TransportException extends IOException implements FailureCause.Classified {
    private final FailureCause failureCause;

    public TransportException(FailureCause failureCause, String problem) {
        super(problem);
        this.failureCause = failureCause;
    }

    public TransportException(FailureCause failureCause, String problem, Throwable cause) {
        super(problem, cause);
        this.failureCause = failureCause;
    }

    @Override
    public FailureCause failureCause() {
        return failureCause;
    }
}
