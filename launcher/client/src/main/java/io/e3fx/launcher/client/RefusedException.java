package io.e3fx.launcher.client;

/** A member refused by the rules of the API: surely nothing was changed, and asking again gives the same. */
public final class RefusedException extends EtcdException {

    private static final long serialVersionUID = 1L;

    private final transient EtcdError error;
    private final transient Endpoint endpoint;

    /** Creates it with the endpoint's answer. */
    public RefusedException(EtcdError error, Endpoint endpoint) {
        super(error.toString());
        this.error = error;
        this.endpoint = endpoint;
    }

    /** The answer. */
    public EtcdError error() {
        return error;
    }

    /** The endpoint that answered. */
    public Endpoint endpoint() {
        return endpoint;
    }
}
