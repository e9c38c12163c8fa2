package io.e3fx.client;

/** A failure detected by the client itself rather than reported by the server. */
public sealed class ClientException extends EtcdException
        permits DefectException, TooLargeException, RolledBackException {
    private static final long serialVersionUID = 1L;

    public ClientException(Reason reason, String details) {
        super(reason, details);
    }
}
