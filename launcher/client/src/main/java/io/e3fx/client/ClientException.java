package io.e3fx.client;

/** A failure that this program has detected, as opposed to one that a request has returned. */
public sealed class ClientException extends EtcdException permits TooLargeException, RolledBackException {
    private static final long serialVersionUID = 1L;

    public ClientException(Reason reason, String details) {
        super(reason, details);
    }
}
