package io.e3fx.client.http;

import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.Scheduler;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A streaming response body with a read timeout. Only one thread may read it. To unblock
 * that thread, interrupt it or close the stream. Buffers at most one chunk and applies backpressure to the connection.
 */
public final class BodyStream extends InputStream implements Flow.Subscriber<List<ByteBuffer>> {

    private sealed interface Part {
        record Data(List<ByteBuffer> buffers) implements Part {}

        record End() implements Part {}

        record Failed(Throwable cause) implements Part {}

        record Closed() implements Part {}
    }

    private final Scheduler scheduler;
    private final BlockingDeque<Part> parts = new LinkedBlockingDeque<>();
    private final AtomicReference<Flow.@Nullable Subscription> subscription = new AtomicReference<>();
    private volatile boolean closed;

    // Used only by the reading thread.
    private Optional<Duration> idleTimeout;
    private Iterator<ByteBuffer> buffers = List.<ByteBuffer>of().iterator();
    private ByteBuffer current = ByteBuffer.allocate(0);
    private boolean ended;

    public BodyStream(Scheduler scheduler, Duration idleTimeout) {
        this.scheduler = scheduler;
        this.idleTimeout = Optional.of(idleTimeout);
    }

    /** Sets the read timeout; absent for no timeout. Call only on the reading thread. */
    public void idleTimeout(Optional<Duration> timeout) {
        this.idleTimeout = timeout;
    }

    public boolean isClosed() {
        return closed;
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        // Set the subscription before reading the closed flag, so that a concurrent close() cannot leave it
        // uncancelled. Either close() sees the subscription, or this code sees the flag.
        if (!subscription.compareAndSet(null, given) || closed) {
            given.cancel();
        } else {
            given.request(1);
        }
    }

    @Override
    public void onNext(List<ByteBuffer> delivered) {
        parts.addLast(new Part.Data(delivered));
    }

    @Override
    public void onError(Throwable cause) {
        parts.addLast(new Part.Failed(cause));
    }

    @Override
    public void onComplete() {
        parts.addLast(new Part.End());
    }

    @Override
    public int read() throws IOException {
        return fill() ? current.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, current.remaining());
        current.get(target, offset, count);
        return count;
    }

    /** Cancels the request if it is still in flight. Thread-safe. */
    @Override
    public void close() {
        closed = true;
        parts.addFirst(new Part.Closed());
        Flow.Subscription given = subscription.get();
        if (given != null) {
            given.cancel();
        }
    }

    private boolean fill() throws IOException {
        while (!current.hasRemaining()) {
            if (buffers.hasNext()) {
                current = buffers.next();
            } else if (ended) {
                return false;
            } else {
                receive();
            }
        }
        return true;
    }

    private void receive() throws IOException {
        switch (await()) {
            case Part.Data data -> {
                buffers = data.buffers().iterator();
                Flow.Subscription given = subscription.get();
                if (given != null) {
                    given.request(1);
                }
            }
            case Part.End _ -> ended = true;
            case Part.Closed _ -> throw new IOException("closed");
            case Part.Failed failed -> throw new IOException(FailureText.ofTransfer(failed.cause()), failed.cause());
        }
    }

    private Part await() throws IOException {
        try {
            if (idleTimeout.isEmpty()) {
                return parts.takeFirst();
            }
            Duration timeout = idleTimeout.get();
            return scheduler
                    .await(timeout, nanos -> Optional.ofNullable(parts.pollFirst(nanos, TimeUnit.NANOSECONDS)))
                    .orElseThrow(
                            () -> new SocketTimeoutException("no data received for " + timeout.toMillis() + " ms"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
