package io.e3fx.client.v3.rpc;

import java.time.Duration;
import org.eclipse.jetty.client.Connection;
import org.eclipse.jetty.client.Destination;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.http2.api.Session;
import org.eclipse.jetty.http2.client.HTTP2Client;
import org.eclipse.jetty.http2.client.transport.HttpClientTransportOverHTTP2;
import org.eclipse.jetty.http2.frames.PingFrame;
import org.eclipse.jetty.util.Callback;

/**
 * An HTTP/2 transport with gRPC-style keepalive. If the server is silent while a response is pending, the connection
 * sends a PING, and closes if the PING gets no response. This keeps an idle watch open, but detects a connection that a
 * firewall has dropped.
 */
final class KeepAliveTransport extends HttpClientTransportOverHTTP2 {

    /**
     * A connection is closed if the server sends nothing for this many consecutive check intervals while a response is
     * pending. A PING is sent only after the first interval: a stalled member would read further ones all at once, and
     * close the connection with {@code too_many_pings}.
     */
    private static final int SILENT_INTERVALS = 3;

    private final Duration idleTimeout;

    /**
     * Creates the transport.
     *
     * @param idleTimeout should be at least 15 s. The PING interval is a third of this timeout, and etcd allows only
     *     one PING every 5 s.
     */
    KeepAliveTransport(HTTP2Client client, Duration idleTimeout) {
        super(client);
        this.idleTimeout = idleTimeout;
    }

    @Override
    protected Connection newConnection(Destination destination, Session session, HTTP2Connection connection) {
        DrainingConnection pooled = new DrainingConnection(destination, session, connection);
        new Check(pooled, session, connection).schedule();
        return pooled;
    }

    /** Checks one connection once per interval. */
    private final class Check implements Runnable {
        private final DrainingConnection pooled;
        private final Session session;
        private final HTTP2Connection connection;
        private long bytesIn;
        private long bytesOut;
        private int silentIntervals;

        Check(DrainingConnection pooled, Session session, HTTP2Connection connection) {
            this.pooled = pooled;
            this.session = session;
            this.connection = connection;
        }

        void schedule() {
            getHttpClient().getScheduler().schedule(this, Duration.ofNanos(idleTimeout.toNanos() / SILENT_INTERVALS));
        }

        /**
         * Whether a pending request has a longer timeout than usual. An example is Defragment, during which the server
         * may not respond.
         */
        private boolean hasLongRunningRequest() {
            return session.getStreams().stream().anyMatch(stream -> stream.getIdleTimeout() > idleTimeout.toMillis());
        }

        @Override
        public void run() {
            // The client is waiting for a response if a stream is open. A timed-out request has no open stream, so
            // bytes sent since the last check and an unanswered PING also count as waiting.
            boolean isWaiting =
                    silentIntervals > 0 || !session.getStreams().isEmpty() || connection.getBytesOut() != bytesOut;
            silentIntervals = isWaiting && connection.getBytesIn() == bytesIn ? silentIntervals + 1 : 0;
            bytesIn = connection.getBytesIn();
            bytesOut = connection.getBytesOut();
            boolean mayStaySilent = hasLongRunningRequest();
            if (silentIntervals >= SILENT_INTERVALS && !mayStaySilent) {
                // Remove the connection from the pool before failing its requests, so that a retry gets a new
                // connection.
                pooled.closeNow();
                connection.getEndPoint().close();
            } else if (connection.getEndPoint().isOpen()) {
                // Jetty closes an idle connection even if one of its streams has a longer timeout.
                connection.getEndPoint().setIdleTimeout(mayStaySilent ? 0 : idleTimeout.toMillis());
                if (silentIntervals == 1) {
                    session.ping(new PingFrame(false), Callback.NOOP);
                }
                schedule();
            }
        }
    }
}
