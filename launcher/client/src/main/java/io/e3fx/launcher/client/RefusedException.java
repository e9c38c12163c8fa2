package io.e3fx.launcher.client;

/** A member rejected the request with an API error. Nothing was changed, and a retry would fail in the same way. */
public final class RefusedException extends EtcdException {

    private static final long serialVersionUID = 1L;

    private final transient EtcdError error;
    private final transient Endpoint endpoint;

    public RefusedException(EtcdError error, Endpoint endpoint) {
        super(error.toString());
        this.error = error;
        this.endpoint = endpoint;
    }

    public EtcdError error() {
        return error;
    }

    /** Returns the endpoint that responded. */
    public Endpoint endpoint() {
        return endpoint;
    }
}
