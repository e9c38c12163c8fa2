package io.e3fx.node.api.http.connection;

import java.util.Optional;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.Request;

/** A connection that can detect a client disconnect while a request is in progress. Thread-safe. */
public interface DisconnectNotifier {

    /**
     * Returns the notifier for the request's connection, or empty if it cannot detect disconnects. Always empty for
     * HTTP/2, where Jetty reports them itself.
     */
    static Optional<DisconnectNotifier> of(Request request) {
        if (request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2) {
            return Optional.empty();
        }
        return request.getConnectionMetaData().getConnection().getEndPoint() instanceof DisconnectNotifier notifier
                ? Optional.of(notifier)
                : Optional.empty();
    }

    /**
     * Runs {@code action} once if the client closes its side before {@link #stopDetecting} is called. Only one action can
     * be registered at a time.
     */
    void onDisconnect(Runnable action);

    /** Stops watching for a disconnect. Anything more that the client sends remains available to the next read. */
    void stopDetecting();
}
