package io.e3fx.client;

import io.e3fx.client.transport.FailureCause;

/** A failure detected by the client itself rather than reported by the server. */
public sealed class ClientException extends EtcdException
        permits DefectException, TooLargeException, RolledBackException {
    private final FailureCause failureCause;

    public ClientException(Reason reason, String details) {
        this(reason, FailureCause.OTHER, details);
    }

    public ClientException(Reason reason, FailureCause failureCause, String details) {
        super(reason, details);
        this.failureCause = failureCause;
    }

    FailureCause failureCause() {
        return failureCause;
    }
}
