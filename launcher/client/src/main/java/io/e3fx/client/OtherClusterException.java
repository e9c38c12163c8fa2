package io.e3fx.client;

import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.TransportException;

/** The response came from a cluster other than the one that the connection is pinned to. */
public final class OtherClusterException extends TransportException {

    OtherClusterException(FailureCause cause, String problem) {
        super(cause, problem);
    }
}
