package io.e3fx.node.api.http;

import java.util.Arrays;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.thread.Invocable;

/**
 * Buffers a request body as it arrives, within its size limit and the shared memory budget. Not thread-safe; Jetty
 * calls it serially.
 */
public final class RequestBody implements Invocable.Task {
    /**
     * A body buffer of up to this size is exempt from the shared memory budget, as the connection's own buffers are.
     * Small requests therefore still succeed when large ones have exhausted the budget.
     */
    private static final int INITIAL_CAPACITY = 8 << 10;

    private final ServerExchange exchange;
    private final Bounds bounds;
    private final BodyMemory memory;
    private final Handlers handlers;
    private byte[] body;
    private int length;
    private long reservedBytes;
    private long dropped;
    private Result result = Result.READ;

    /**
     * Size limits for a request body.
     *
     * @param maxBytes the maximum body size
     * @param maxDrainedBytes how many further bytes are read and discarded, so that a client that is still sending
     *     receives the response instead of a connection reset
     */
    public record Bounds(int maxBytes, int maxDrainedBytes) {}

    /**
     * Handlers for the possible outcomes.
     *
     * @param whole receives the complete body
     * @param tooLong responds if the body exceeds the size limit
     * @param noCapacity responds if the shared memory budget is exhausted
     */
    public record Handlers(Consumer<byte[]> whole, Runnable tooLong, Runnable noCapacity) {}

    private enum Result {
        READ,
        TOO_LONG,
        NO_CAPACITY
    }

    private RequestBody(ServerExchange exchange, Bounds bounds, BodyMemory memory, Handlers handlers) {
        this.exchange = exchange;
        this.bounds = bounds;
        this.memory = memory;
        this.handlers = handlers;
        long announced = exchange.request().getLength();
        this.body = new byte[Math.clamp(announced, 0, INITIAL_CAPACITY)];
    }

    /** Reads the body and runs the matching handler once it has been received or discarded. */
    static void read(ServerExchange exchange, Bounds bounds, BodyMemory memory, Handlers handlers) {
        new RequestBody(exchange, bounds, memory, handlers).run();
    }

    @Override
    public InvocationType getInvocationType() {
        return InvocationType.NON_BLOCKING;
    }

    @Override
    public void run() {
        Request request = exchange.request();
        while (true) {
            Content.Chunk chunk = request.read();
            if (chunk == null) {
                request.demand(this);
                return;
            }
            if (Content.Chunk.isFailure(chunk)) {
                releaseBuffer();
                exchange.callback().failed(chunk.getFailure());
                return;
            }
            take(chunk);
            boolean last = chunk.isLast();
            chunk.release();
            if (last || dropped > bounds.maxDrainedBytes()) {
                finish(last);
                return;
            }
        }
    }

    private void take(Content.Chunk chunk) {
        int more = chunk.remaining();
        if (result == Result.READ) {
            result = ensureCapacity(more);
            if (result != Result.READ) {
                releaseBuffer();
            }
        }
        if (result == Result.READ) {
            chunk.get(body, length, more);
            length += more;
        } else {
            dropped += more;
        }
    }

    private Result ensureCapacity(int more) {
        if (more > bounds.maxBytes() - length) {
            return Result.TOO_LONG;
        }
        if (more > body.length - length) {
            long announced = exchange.request().getLength();
            long wanted = announced < 0 ? 2L * body.length : Math.min(announced, 2L * body.length);
            int larger = Math.clamp(wanted, length + more, bounds.maxBytes());
            long uncounted = larger > INITIAL_CAPACITY ? larger - reservedBytes : 0;
            if (!memory.tryReserve(uncounted)) {
                return Result.NO_CAPACITY;
            }
            reservedBytes += uncounted;
            body = Arrays.copyOf(body, larger);
        }
        return Result.READ;
    }

    private void releaseBuffer() {
        body = new byte[0];
        memory.release(reservedBytes);
        reservedBytes = 0;
    }

    private void finish(boolean whole) {
        if (!whole) {
            exchange.headers().add(HttpHeader.CONNECTION, "close");
        }
        switch (result) {
            case READ -> {
                byte[] read = length == body.length ? body : Arrays.copyOf(body, length);
                // Return the buffer to the shared memory budget before responding, because the client may send its next
                // body immediately.
                releaseBuffer();
                exchange.runOrFail(() -> handlers.whole().accept(read));
            }
            case TOO_LONG -> handlers.tooLong().run();
            case NO_CAPACITY -> handlers.noCapacity().run();
        }
    }
}
