package io.e3fx.node.api.http;

import java.util.Optional;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.Request;

/** A client's connection that can tell when the client goes while its request is still open. Thread-safe. */
interface DisconnectNotice {

    /**
     * The connection of a request; empty where something lies between it and the network, and over HTTP/2, which reads on
     * and tells its requests by itself.
     */
    static Optional<DisconnectNotice> of(Request request) {
        if (request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2) {
            return Optional.empty();
        }
        return request.getConnectionMetaData().getConnection().getEndPoint() instanceof DisconnectNotice notice
                ? Optional.of(notice)
                : Optional.empty();
    }

    /** Calls {@code action} once when the client closes its side, until {@link #stopLooking}. One at a time. */
    void whenPeerGoes(Runnable action);

    /** From now on bytes are left to the next reader. */
    void stopLooking();
}
