package io.e3fx.client;

import io.e3fx.client.transport.Endpoint;

/**
 * The response did not come from the etcd API: the server is not etcd, has v2 disabled (404), or does not accept the
 * host name (421). Nothing was changed.
 */
public final class UnexpectedReplyException extends EtcdException {

    private static final long serialVersionUID = 1L;

    private final int httpStatus;

    public UnexpectedReplyException(Endpoint endpoint, int httpStatus, String problem) {
        super(Reason.NOT_ETCD, endpoint + ": HTTP " + httpStatus + ": " + problem);

        this.httpStatus = httpStatus;
    }

    public int httpStatus() {
        return httpStatus;
    }
}
