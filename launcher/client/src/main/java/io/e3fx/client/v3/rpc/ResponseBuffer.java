package io.e3fx.client.v3.rpc;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.client.Result;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http2.frames.DataFrame;
import org.eclipse.jetty.http2.frames.HeadersFrame;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.util.IO;
import org.jspecify.annotations.Nullable;

/**
 * The part of a response that has arrived and is not read yet. {@link ConnectionFrames} fills it, and it outlives the connection. Jetty's own copy of the content is discarded at the reader's pace, so the stream's flow-control window bounds both. Thread-safe, with one reader.
 */
final class ResponseBuffer extends InputStream implements Response.AsyncContentListener, Response.CompleteListener {

    /** How far discarding may run ahead of the reader. This saves a thread switch for each frame. */
    private static final int MAX_LEAD_BYTES = 32 << 10;

    private final Queue<ByteBuffer> unread = new ArrayDeque<>();
    private MetaData.@Nullable Response head;
    private HttpFields trailers = HttpFields.EMPTY;
    private boolean isComplete;
    private boolean isClosed;
    private @Nullable Throwable failure;
    private long leadBytes;
    private @Nullable Runnable pausedDemand;

    synchronized void add(HeadersFrame frame) {
        if (isComplete || MetaData.Failed.getFailure(frame.getMetaData()) != null) {
            return;
        }
        if (frame.getMetaData() instanceof MetaData.Response response) {
            head = response;
        } else {
            trailers = frame.getMetaData().getHttpFields();
        }
        // After a failure, content may be missing.
        isComplete = frame.isEndStream() && failure == null;
        notifyAll();
    }

    synchronized void add(DataFrame frame) {
        if (isComplete || isClosed || failure != null) {
            return;
        }
        if (frame.remaining() > 0) {
            unread.add(ByteBuffer.allocate(frame.remaining())
                    .put(frame.getByteBuffer().slice())
                    .flip());
        }
        isComplete = frame.isEndStream();
        notifyAll();
    }

    synchronized Optional<MetaData.Response> head() {
        return Optional.ofNullable(head);
    }

    synchronized HttpFields trailers() {
        return trailers;
    }

    /** Whether the whole response has arrived. */
    synchronized boolean isComplete() {
        return isComplete;
    }

    synchronized boolean isFullyRead() {
        return isComplete && !isClosed && unread.isEmpty();
    }

    @Override
    public void onContent(Response response, Content.Chunk chunk, Runnable demand) {
        synchronized (this) {
            leadBytes += chunk.remaining();
            if (leadBytes > MAX_LEAD_BYTES) {
                pausedDemand = demand;
                return;
            }
        }
        demand.run();
    }

    @Override
    public synchronized void onComplete(Result result) {
        if (!isComplete) {
            failure = result.isFailed() ? result.getFailure() : new IOException("the response is incomplete");
        }
        pausedDemand = null;
        notifyAll();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        int count;
        Runnable demand = null;
        synchronized (this) {
            if (!awaitContent()) {
                return -1;
            }
            ByteBuffer next = unread.element();
            count = Math.min(length, next.remaining());
            next.get(target, offset, count);
            if (!next.hasRemaining()) {
                unread.remove();
            }
            leadBytes -= count;
            if (leadBytes <= 0) {
                demand = pausedDemand;
                pausedDemand = null;
            }
        }
        if (demand != null) {
            demand.run();
        }
        return count;
    }

    /** Returns false at the end of the response. Keeps the interrupt status, by which callers recognize a cancellation. */
    private synchronized boolean awaitContent() throws IOException {
        // A reader that is slower than the server never waits, but must be cancellable too.
        if (!isComplete && Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException();
        }
        while (unread.isEmpty()) {
            if (isClosed) {
                throw new IOException("closed");
            }
            if (isComplete) {
                return false;
            }
            if (failure != null) {
                throw IO.rethrow(failure);
            }
            try {
                wait();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }
        return true;
    }

    @Override
    public synchronized void close() {
        if (!isFullyRead()) {
            isClosed = true;
            unread.clear();
            notifyAll();
        }
    }
}
