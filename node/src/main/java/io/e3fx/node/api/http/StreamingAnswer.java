package io.e3fx.node.api.http;

import java.util.Optional;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.IteratingCallback;
import org.jspecify.annotations.Nullable;

/**
 * An answer that stays open: headers at once, then the pieces of its source, each in a chunk of its own. It holds no thread
 * while it waits, and ends when its client goes. Thread-safe.
 */
public final class StreamingAnswer {
    private final ServerExchange exchange;
    private final SerialExecutor threads;
    private final Sending sending = new Sending();
    private volatile @Nullable Source source;
    private volatile boolean started;

    /** The source of the pieces. */
    public interface Source {
        /** The next piece; empty when there is none until {@link StreamingAnswer#wakeUp}. One call at a time. */
        Optional<ServerExchange.Piece> next();

        /** Called when the answer has ended, or its client has gone. */
        void close();
    }

    StreamingAnswer(ServerExchange exchange, SerialExecutor threads) {
        this.exchange = exchange;
        this.threads = threads;
    }

    /** Sends the headers, and then what comes. */
    public void begin(ContentType contentType, Source pieces) {
        source = pieces;
        Request request = exchange.request();
        exchange.headers().add(contentType.field());
        request.addIdleTimeoutListener(_ -> false);
        request.addFailureListener(sending::abort);
        UnreadBody.passOver(request, exchange.response(), () -> {
            started = true;
            sending.iterate();
        });
    }

    /** Has the answer look at its source, maybe before it has begun. Only schedules that, so any thread may call it. */
    public void wakeUp() {
        threads.execute(sending::iterate);
    }

    private final class Sending extends IteratingCallback {
        private boolean headersSent;
        private boolean looksForLeaving;
        private boolean finished;

        @Override
        protected Action process() {
            Source pieces = source;
            if (!started || pieces == null) {
                return Action.IDLE; // woken before it has begun; begin() follows
            }
            if (finished) {
                return Action.SUCCEEDED;
            }
            if (!headersSent) {
                headersSent = true;
                exchange.response().write(false, BufferUtil.EMPTY_BUFFER, this);
                return Action.SCHEDULED;
            }
            if (!looksForLeaving) {
                looksForLeaving = true; // not before, else a client that has gone already gets an error
                lookForLeaving();
            }
            Optional<ServerExchange.Piece> next = pieces.next();
            if (next.isEmpty()) {
                return Action.IDLE;
            }
            finished = next.get().isLast();
            exchange.response().write(finished, next.get().bytes(), this);
            return Action.SCHEDULED;
        }

        private void lookForLeaving() {
            DisconnectNotice.of(exchange.request())
                    .ifPresent(endPoint ->
                            endPoint.whenPeerGoes(() -> abort(new EofException("the client disconnected"))));
        }

        @Override
        protected void onCompleteSuccess() {
            leave();
            exchange.callback().succeeded();
        }

        @Override
        protected void onCompleteFailure(Throwable cause) {
            leave();
            exchange.callback().failed(cause);
        }

        private void leave() {
            Source left = source;
            if (left != null) {
                left.close();
            }
            DisconnectNotice.of(exchange.request()).ifPresent(DisconnectNotice::stopLooking);
        }
    }
}
