package io.e3fx.node.api.http;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a large response piece by piece, as fast as the client reads. Each piece is written in a separate task, so
 * that a fast reader does not monopolize a thread.
 *
 * <p>The unsent remainder keeps an old version of the store in memory. Clients that stop reading could thus fill the
 * heap with old versions. The remainder is therefore softly referenced: when the heap runs short, the response fails
 * and the member survives.
 */
public final class LargeResponse implements Callback {
    private static final Logger LOG = LoggerFactory.getLogger(LargeResponse.class);

    private final Content.Sink sink;
    private final SoftReference<Supplier<ServerExchange.Piece>> rest;
    private final Executor pool;
    private final Callback whenWritten;

    /**
     * Creates the writer, which sends nothing until {@link #start} is called.
     *
     * @param pieces supplies the response in pieces. A piece that is marked as last completes the response. Any other
     *     empty piece stops this writer but leaves the response open
     */
    public LargeResponse(
            Content.Sink sink, Supplier<ServerExchange.Piece> pieces, Executor pool, Callback whenWritten) {
        this.sink = sink;
        this.rest = new SoftReference<>(pieces);
        this.pool = pool;
        this.whenWritten = whenWritten;
    }

    /** Starts writing the response: {@code first}, followed by the pieces from the constructor's supplier. */
    public void start(ByteBuffer first) {
        sink.write(false, first, this);
    }

    @Override
    public void succeeded() {
        try {
            pool.execute(this::writeNext);
        } catch (RejectedExecutionException e) {
            failed(e);
        }
    }

    private void writeNext() {
        Supplier<ServerExchange.Piece> pieces = rest.get();
        if (pieces == null) {
            LOG.warn("aborted a large response that its client had not read, to free memory");
            failed(new IOException("the response was aborted to free memory"));
            return;
        }
        ServerExchange.Piece piece;
        try {
            piece = pieces.get();
        } catch (RuntimeException e) {
            LOG.error("encoding a response failed", e);
            failed(e);
            return;
        }
        if (piece.isLast()) {
            sink.write(true, piece.bytes(), whenWritten);
        } else if (piece.bytes().hasRemaining()) {
            sink.write(false, piece.bytes(), this);
        } else {
            whenWritten.succeeded();
        }
    }

    @Override
    public void failed(Throwable cause) {
        whenWritten.failed(cause);
    }

    @Override
    public InvocationType getInvocationType() {
        return InvocationType.NON_BLOCKING;
    }
}
