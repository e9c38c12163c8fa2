package io.e3fx.client.v3.rpc;

import org.eclipse.jetty.client.Destination;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.http2.HTTP2Session;
import org.eclipse.jetty.http2.api.Session;
import org.eclipse.jetty.http2.client.transport.internal.HttpConnectionOverHTTP2;

/**
 * An HTTP/2 connection that lets its accepted streams finish after a GOAWAY. Jetty 12.1 closes such a connection when the first stream returns it to the pool, which would abort the others. Thread-safe.
 */
final class DrainingConnection extends HttpConnectionOverHTTP2 {
    private final ConnectionFrames frames = new ConnectionFrames();

    DrainingConnection(Destination destination, Session session, HTTP2Connection connection) {
        super(destination, session, connection);
        var _ = ((HTTP2Session) session).addEventListener(frames);
    }

    ConnectionFrames frames() {
        return frames;
    }

    @Override
    public void close() {
        boolean isDraining = frames.hasGoAway() && !getSession().getStreams().isEmpty();
        if (isDraining && getHttpClient().isRunning()) {
            // The session closes the connection after its last stream.
            var _ = getHttpDestination().remove(this);
        } else {
            closeNow();
        }
    }

    /** Closes the connection and aborts its requests. */
    void closeNow() {
        super.close();
    }
}
