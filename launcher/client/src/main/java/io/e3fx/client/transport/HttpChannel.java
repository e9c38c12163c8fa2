package io.e3fx.client.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Flow;

/** Carries the HTTP/1.1 requests of one client. Thread-safe. */
public interface HttpChannel extends AutoCloseable {

    /** A request, whose target is the encoded path and query. */
    record Message(
            Endpoint endpoint, String method, String target, Map<String, String> headers, Optional<String> body) {}

    record Head(int status, HttpHeaders headers) {}

    /**
     * Sends a request and waits for the head of the response.
     *
     * @param responseBody asks for one item at a time
     * @throws NotSentException if the member definitely did not receive the request
     * @throws IOException if the member may have received the request
     */
    Head send(Message request, Duration timeout, Flow.Subscriber<List<ByteBuffer>> responseBody)
            throws IOException, InterruptedException;

    /** Does the local set-up that the first request to the endpoint would do. Sends nothing. */
    default void prepare(Endpoint endpoint) throws InterruptedException {}

    /** Aborts the requests in flight. */
    @Override
    void close();
}
