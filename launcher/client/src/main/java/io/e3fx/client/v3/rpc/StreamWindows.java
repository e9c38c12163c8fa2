package io.e3fx.client.v3.rpc;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.jetty.http2.BufferingFlowControlStrategy;
import org.eclipse.jetty.http2.HTTP2Session;
import org.eclipse.jetty.http2.api.Session;
import org.eclipse.jetty.http2.api.Stream;
import org.eclipse.jetty.http2.client.HTTP2Client;
import org.eclipse.jetty.http2.frames.DataFrame;
import org.eclipse.jetty.http2.frames.Frame;
import org.eclipse.jetty.http2.frames.WindowUpdateFrame;

/**
 * Gives each HTTP/2 stream a flow-control window that suits its call. A response gets a large one, so that it arrives
 * without waiting for window updates. An open-ended stream, such as a watch, gets a small one: on a slow link its whole
 * window queues up ahead of every other response.
 */
final class StreamWindows extends BufferingFlowControlStrategy implements HTTP2Session.FrameListener {

    /** Takes 0.4 s at 10 Mbit/s, and still allows 3 MB/s with a round trip of 150 ms. */
    static final int OPEN_ENDED_BYTES = 512 << 10;

    private static final int RESPONSE_BYTES = 8 << 20;

    private static final String SENT_BYTES = "e3fx.sentBytes";

    private final AtomicBoolean isListening = new AtomicBoolean();

    private StreamWindows() {
        super(0.25F);
    }

    static void configure(HTTP2Client client) {
        client.setInitialSessionRecvWindow(2 * RESPONSE_BYTES);
        client.setInitialStreamRecvWindow(OPEN_ENDED_BYTES);
        client.setFlowControlStrategyFactory(StreamWindows::new);
    }

    @Override
    public void onStreamCreated(Stream stream) {
        super.onStreamCreated(stream);
        if (!isListening.getAndSet(true)) {
            var _ = ((HTTP2Session) stream.getSession()).addEventListener(this);
        }
    }

    /** Returns how much of the request flow control has let pass. A server cannot have read more. */
    static long sentBytes(Stream stream) {
        return stream.getAttribute(SENT_BYTES) instanceof Long bytes ? bytes : 0;
    }

    /** Jetty calls this on one thread at a time, before it writes the bytes. */
    @Override
    public void onDataSending(Stream stream, int length) {
        super.onDataSending(stream, length);
        stream.setAttribute(SENT_BYTES, sentBytes(stream) + length);
    }

    /**
     * Widens a stream's window when its request ends, which that of an open-ended call never does. HTTP/2 has only one
     * initial size for all streams.
     */
    @Override
    public void onOutgoingFrame(Session session, Frame frame) {
        if (frame instanceof DataFrame data && data.isEndStream()) {
            Stream stream = session.getStream(data.getStreamId());
            if (stream != null) {
                int delta = RESPONSE_BYTES - OPEN_ENDED_BYTES;
                var _ = updateRecvWindow(stream, delta);
                sendWindowUpdate(session, stream, List.of(new WindowUpdateFrame(stream.getId(), delta)));
            }
        }
    }
}
