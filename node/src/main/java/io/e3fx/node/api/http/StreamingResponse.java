package io.e3fx.node.api.http;

import io.e3fx.node.api.http.connection.DisconnectNotifier;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.IteratingCallback;
import org.jspecify.annotations.Nullable;

/**
 * A streaming response. Sends the headers immediately, then each piece from its source as a separate chunk. Holds no
 * thread while waiting, and ends if the client disconnects. Thread-safe.
 */
public final class StreamingResponse {
    private final ServerExchange exchange;
    private final SerialExecutor executor;
    private final Sender sender = new Sender();
    private volatile @Nullable Source source;
    private volatile boolean started;
    private volatile Supplier<Optional<CompletableFuture<Void>>> stall = Optional::empty;

    /** Supplies the pieces of the response. */
    public interface Source {
        /** Returns the next piece, or empty to wait for {@link StreamingResponse#wakeUp}. Never called concurrently. */
        Optional<ServerExchange.Piece> next();

        /** Whether the response must be aborted after the pieces so far. Never called concurrently with {@link #next}. */
        default boolean hasFailed() {
            return false;
        }

        /** Called when the response is complete or the client has disconnected. */
        void close();
    }

    StreamingResponse(ServerExchange exchange, SerialExecutor executor) {
        this.exchange = exchange;
        this.executor = executor;
    }

    /**
     * Sends the headers and starts streaming.
     *
     * @param holds called before each piece. If an injected fault stalls this response, it returns a future that
     *     completes when the fault ends; otherwise it returns empty
     */
    public void begin(ContentType contentType, Source pieces, Supplier<Optional<CompletableFuture<Void>>> holds) {
        stall = holds;
        source = pieces;
        exchange.recorded().ifPresent(call -> {
            call.watchOpened(0);
            call.flush("");
        });
        Request request = exchange.request();
        exchange.headers().add(contentType.field());
        request.addIdleTimeoutListener(_ -> false);
        request.addFailureListener(sender::abort);
        UnreadBody.drain(request, exchange.response(), () -> {
            started = true;
            sender.iterate();
        });
    }

    /** Schedules a poll of the source. May be called on any thread, even before the response has started. */
    public void wakeUp() {
        executor.execute(sender::iterate);
    }

    private final class Sender extends IteratingCallback {
        private boolean headersSent;
        private boolean detectsDisconnect;
        private boolean finished;
        private Optional<CompletableFuture<Void>> hold = Optional.empty();

        @Override
        protected Action process() throws EofException {
            Source pieces = source;
            if (!started || pieces == null) {
                return Action.IDLE; // The response has not started; begin() will trigger another call.
            }
            if (finished) {
                return Action.SUCCEEDED;
            }
            if (pieces.hasFailed()) {
                throw new EofException("the response's source has failed");
            }
            if (!headersSent) {
                headersSent = true;
                exchange.response().write(false, BufferUtil.EMPTY_BUFFER, this);
                return Action.SCHEDULED;
            }
            if (!detectsDisconnect) {
                detectsDisconnect = true; // After the headers, or a half-closed client would get an error.
                detectDisconnect();
            }
            hold.ifPresent(earlier -> earlier.cancel(false));
            hold = stall.get();
            var _ = hold.map(held -> held.thenRun(StreamingResponse.this::wakeUp));
            Optional<ServerExchange.Piece> next = hold.isPresent() ? Optional.empty() : pieces.next();
            if (next.isEmpty()) {
                return Action.IDLE;
            }
            finished = next.get().isLast();
            exchange.callback().streamed(next.get().bytes().remaining());
            exchange.response().write(finished, next.get().bytes(), this);
            return Action.SCHEDULED;
        }

        private void detectDisconnect() {
            DisconnectNotifier.of(exchange.request())
                    .ifPresent(endPoint ->
                            endPoint.onDisconnect(() -> abort(new EofException("the client disconnected"))));
        }

        @Override
        protected void onCompleteSuccess() {
            cleanUp();
            exchange.callback().succeeded();
        }

        @Override
        protected void onCompleteFailure(Throwable cause) {
            cleanUp();
            exchange.callback().failed(cause);
        }

        private void cleanUp() {
            hold.ifPresent(held -> held.cancel(false));
            Source left = source;
            if (left != null) {
                left.close();
            }
            DisconnectNotifier.of(exchange.request()).ifPresent(DisconnectNotifier::stopDetecting);
        }
    }
}
