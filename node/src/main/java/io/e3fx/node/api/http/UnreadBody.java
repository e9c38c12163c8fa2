package io.e3fx.node.api.http;

import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpHeaderValue;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.thread.Invocable;

/**
 * Reads and discards a request body that is not needed, such as the body of a GET, of a rejected request, or with an
 * ignored content type.
 *
 * <p>As in etcd, the body is drained before the response is sent. A connection with unread bytes would have to be
 * closed, and the client could then lose the response. A write request is executed only after its body has been
 * drained, and never if the body is truncated. Not thread-safe; Jetty calls it serially.
 */
public final class UnreadBody implements Invocable.Task {
    /**
     * The maximum number of bytes to drain. A client that sends more may lose the response. The same limit applies to
     * draining an oversized form body.
     */
    private static final long MAX_BYTES = 64 << 20;

    private final Request request;
    private final Runnable onDrained;
    private final Consumer<Throwable> onFailure;
    private long drainedBytes;

    private UnreadBody(Request request, Runnable onDrained, Consumer<Throwable> onFailure) {
        this.request = request;
        this.onDrained = onDrained;
        this.onFailure = onFailure;
    }

    /**
     * Drains the body, then runs {@code onDrained}. Does not wait if the body was already read or the client expects 100
     * Continue. If the body is too long or unreadable, the connection is closed after the response.
     */
    public static void drain(Request request, Response response, Runnable onDrained) {
        await(request, onDrained, _ -> {
            response.getHeaders().put(HttpHeader.CONNECTION, HttpHeaderValue.CLOSE);
            onDrained.run();
        });
    }

    /** Drains the body, then runs {@code onDrained}. Calls {@code onFailure} instead if the body is too long or unreadable. */
    public static void await(Request request, Runnable onDrained, Consumer<Throwable> onFailure) {
        String expectation = HttpHeaderValue.CONTINUE.asString();
        if (request.getHeaders().contains(HttpHeader.EXPECT, expectation)) {
            onDrained.run();
        } else {
            new UnreadBody(request, onDrained, onFailure).run();
        }
    }

    @Override
    public InvocationType getInvocationType() {
        return InvocationType.NON_BLOCKING;
    }

    @Override
    public void run() {
        boolean isComplete = false;
        while (!isComplete && drainedBytes <= MAX_BYTES) {
            Content.Chunk chunk = request.read();
            if (chunk == null) {
                request.demand(this);
                return;
            }
            if (Content.Chunk.isFailure(chunk)) {
                onFailure.accept(chunk.getFailure());
                return;
            }
            isComplete = chunk.isLast();
            drainedBytes += chunk.remaining();
            chunk.release();
        }
        if (isComplete) {
            onDrained.run();
        } else {
            onFailure.accept(new HttpException.RuntimeException(HttpStatus.PAYLOAD_TOO_LARGE_413));
        }
    }
}
