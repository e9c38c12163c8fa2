package io.e3fx.client.v3.rpc;

import java.util.Optional;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http2.HTTP2Session;
import org.eclipse.jetty.http2.api.Session;
import org.eclipse.jetty.http2.api.Stream;
import org.eclipse.jetty.http2.frames.DataFrame;
import org.eclipse.jetty.http2.frames.Frame;
import org.eclipse.jetty.http2.frames.GoAwayFrame;
import org.eclipse.jetty.http2.frames.HeadersFrame;
import org.jspecify.annotations.Nullable;

/**
 * Follows the frames of one HTTP/2 connection in the order in which they arrive. Jetty 12.1 notifies a request's listeners later, on other threads, and the end of the connection can overtake that. It then drops a complete response, or reports a refused request as a closed connection. Thread-safe.
 */
final class ConnectionFrames implements HTTP2Session.FrameListener {
    private static final String RESPONSE = "e3fx.response";

    private boolean hasGoAway;
    private int lastSentId;
    private int lastAcceptedId = Integer.MAX_VALUE;

    /** gRPC's {@code te} header. It also links a call to its stream, which Jetty's request does not expose. */
    static final class CallHeader extends HttpField {
        private static final int UNSENT = 0;

        private final ResponseBuffer response;
        private volatile int streamId = UNSENT;
        private volatile @Nullable Stream stream;

        CallHeader(ResponseBuffer response) {
            super(HttpHeader.TE, "trailers");
            this.response = response;
        }

        /** See {@link StreamWindows#sentBytes}. */
        long sentBytes() {
            Stream opened = stream;
            return opened == null ? 0 : StreamWindows.sentBytes(opened);
        }
    }

    /** Whether a GOAWAY guarantees that the server does not process the request (RFC 9113 section 6.8). */
    static boolean isRefused(Request request) {
        if (request.getConnection() instanceof DrainingConnection connection
                && request.getHeaders().getField(HttpHeader.TE) instanceof CallHeader call) {
            return call.response.head().isEmpty() && connection.frames().isAfterLastAccepted(call);
        }
        return false;
    }

    synchronized boolean hasGoAway() {
        return hasGoAway;
    }

    private synchronized boolean isAfterLastAccepted(CallHeader call) {
        return call.streamId == CallHeader.UNSENT ? lastSentId >= lastAcceptedId : call.streamId > lastAcceptedId;
    }

    /** Jetty calls this before it writes the frame. */
    @Override
    public void onOutgoingFrame(Session session, Frame frame) {
        if (frame instanceof HeadersFrame headers
                && headers.getMetaData().getHttpFields().getField(HttpHeader.TE) instanceof CallHeader call) {
            synchronized (this) {
                call.streamId = headers.getStreamId();
                lastSentId = Math.max(lastSentId, headers.getStreamId());
            }
            Stream stream = session.getStream(headers.getStreamId());
            if (stream != null) {
                call.stream = stream;
                stream.setAttribute(RESPONSE, call.response);
            }
        }
    }

    @Override
    public void onIncomingFrame(Session session, Frame frame) {
        switch (frame) {
            case HeadersFrame headers ->
                response(session, headers.getStreamId()).ifPresent(buffer -> buffer.add(headers));
            case DataFrame data -> response(session, data.getStreamId()).ifPresent(buffer -> buffer.add(data));
            case GoAwayFrame goAway -> {
                synchronized (this) {
                    hasGoAway = true;
                    lastAcceptedId = goAway.getLastStreamId();
                }
            }
            default -> {}
        }
    }

    private static Optional<ResponseBuffer> response(Session session, int streamId) {
        return Optional.ofNullable(session.getStream(streamId))
                .map(stream -> (ResponseBuffer) stream.getAttribute(RESPONSE));
    }
}
