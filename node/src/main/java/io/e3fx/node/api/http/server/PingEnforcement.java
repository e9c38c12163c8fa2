package io.e3fx.node.api.http.server;

import java.time.Duration;
import org.eclipse.jetty.http2.ErrorCode;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.http2.HTTP2Session;
import org.eclipse.jetty.http2.api.Session;
import org.eclipse.jetty.http2.frames.DataFrame;
import org.eclipse.jetty.http2.frames.Frame;
import org.eclipse.jetty.http2.frames.HeadersFrame;
import org.eclipse.jetty.http2.frames.PingFrame;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.Callback;

/**
 * Disconnects an HTTP/2 client that pings too often. It first sends a "too_many_pings" GOAWAY, which makes gRPC clients
 * ping less often.
 *
 * @param minTime the minimum time between pings during a call; see {@link PingStrikes}
 */
record PingEnforcement(Duration minTime) implements Connection.Listener {
    @Override
    public void onOpened(Connection connection) {
        if (connection instanceof HTTP2Connection http2) {
            http2.getSession().addEventListener(new Frames(new PingStrikes(minTime), http2.getEndPoint()));
        }
    }

    private record Frames(PingStrikes strikes, EndPoint endPoint) implements HTTP2Session.FrameListener {
        @Override
        public void onIncomingFrame(Session session, Frame frame) {
            if (frame instanceof PingFrame ping
                    && !ping.isReply()
                    && strikes.isTooMany(System.nanoTime(), ((HTTP2Session) session).getStreamCount() > 0)
                    && !session.isClosed()) {
                // Close the socket after sending GOAWAY. Jetty would otherwise keep it open until all calls end, and a
                // watch never ends.
                session.close(ErrorCode.ENHANCE_YOUR_CALM_ERROR.code, "too_many_pings", Callback.from(endPoint::close));
            }
        }

        @Override
        public void onOutgoingFrame(Session session, Frame frame) {
            if (frame instanceof DataFrame || frame instanceof HeadersFrame) {
                strikes.responded();
            }
        }
    }
}
