package io.e3fx.client.v3.rpc;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.http.JettyClient;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.GrpcChannel;
import io.e3fx.client.transport.NotSentException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.eclipse.jetty.client.AsyncRequestContent;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http2.client.HTTP2Client;
import org.eclipse.jetty.util.Callback;

/** gRPC over Jetty's HTTP/2 client, with persistent connections. */
final class JettyChannel implements GrpcChannel {

    private static final String CONTENT_TYPE = "application/grpc";
    private static final String STATUS = "grpc-status";
    private static final int OK = 200;
    private static final int TOO_LARGE = 413;

    /** Jetty keeps a pool for each request tag, so the number of tags is bounded. */
    private static final int POOLS = 7;

    private final Map<Endpoint, Integer> pools = new ConcurrentHashMap<>();
    private final ClientOptions options;
    private final JettyClient client;

    JettyChannel(ClientOptions options) {
        this.options = options;
        this.client = new JettyClient("grpc", options, () -> {
            HTTP2Client http2 = new HTTP2Client();
            StreamWindows.configure(http2);
            return new HttpClient(new KeepAliveTransport(http2, options.limits().idleTimeout()));
        });
    }

    @Override
    public Call open(Start start, Duration timeout) throws IOException, InterruptedException {
        return open(start, timeout, request -> request::send);
    }

    @Override
    public void reconnect(Endpoint endpoint) {
        pools.merge(endpoint, 1, (last, step) -> (last + step) % POOLS);
    }

    @Override
    public Connection connect(Endpoint endpoint, Duration timeout) throws NotSentException, InterruptedException {
        var connection = (DrainingConnection) client.connect(endpoint, timeout);
        StreamSlots slots = new StreamSlots(connection::getMaxMultiplex);
        return new Connection() {
            // After a GOAWAY, Jetty keeps the connection open for its remaining streams.
            private volatile boolean isDraining;

            @Override
            public Call open(Start start, Duration responseTimeout) throws IOException, InterruptedException {
                try {
                    return JettyChannel.this.open(start, responseTimeout, request -> {
                        slots.acquire(responseTimeout);
                        request.onComplete(_ -> slots.release());
                        return listener -> connection.send(request, listener);
                    });
                } catch (NotSentException e) {
                    if (FailureText.causeOf(e) == FailureCause.STREAM_REFUSED) {
                        isDraining = true;
                    }
                    throw e;
                }
            }

            @Override
            public boolean isOpen() {
                return !isDraining && !connection.isClosed();
            }

            @Override
            public void close() {
                connection.closeNow();
            }
        };
    }

    private interface Sender {
        /** Waits until the request may be sent, and returns the action that sends it. */
        Consumer<Response.CompleteListener> admit(Request request) throws NotSentException, InterruptedException;
    }

    private Call open(Start start, Duration timeout, Sender sender) throws IOException, InterruptedException {
        AsyncRequestContent content = new AsyncRequestContent(CONTENT_TYPE);
        boolean isBidirectional = !start.idleTimeout().isPositive();
        long requestBytes =
                start.messages().stream().mapToLong(ByteBuffer::remaining).sum();
        for (int i = 0; i < start.messages().size(); i++) {
            // Send END_STREAM with the last message. A separate END_STREAM frame could arrive after etcd has responded.
            // etcd would then reset the stream.
            boolean isLast = !isBidirectional && i == start.messages().size() - 1;
            content.write(isLast, start.messages().get(i), Callback.NOOP);
        }
        ResponseBuffer response = new ResponseBuffer();
        var header = new ConnectionFrames.CallHeader(response);
        Request request = client.newRequest(start.endpoint(), start.path())
                .tag(pools.getOrDefault(start.endpoint(), 0))
                .method(HttpMethod.POST)
                .idleTimeout(start.idleTimeout().toMillis(), TimeUnit.MILLISECONDS)
                .headers(fields -> {
                    options.headers().forEach(fields::put);
                    start.metadata().forEach(fields::put);
                    fields.put(header);
                })
                .body(content);
        client.failWithConnection(request);
        BooleanSupplier hasRequestEnded = () -> !isBidirectional && header.sentBytes() == requestBytes;
        Call call =
                new JettyCall(request, content, hasRequestEnded, send(request, response, timeout, sender), response);
        options.environment().ports().ifPresent(ports -> ports.grpcResponded(start.endpoint()));
        return call;
    }

    /** Returns the head of the response. */
    private static MetaData.Response send(Request request, ResponseBuffer response, Duration timeout, Sender sender)
            throws IOException, InterruptedException {
        Consumer<Response.CompleteListener> dispatch = sender.admit(request);
        try {
            var _ = JettyClient.send(request, () -> dispatch.accept(response), timeout);
        } catch (IOException failure) {
            if (ConnectionFrames.isRefused(request)) {
                throw JettyClient.refusedStream(failure);
            }
            if (!response.isComplete()) {
                throw failure;
            }
        }
        MetaData.Response head = response.head().orElseThrow(() -> new IOException("the response has no headers"));
        String type =
                Optional.ofNullable(head.getHttpFields().get("content-type")).orElse("");
        boolean isGrpc = head.getStatus() == OK && type.startsWith(CONTENT_TYPE);
        if (!isGrpc && head.getStatus() != TOO_LARGE) {
            var _ = request.abort(new IOException("not a gRPC response"));
            throw new IOException("HTTP " + head.getStatus() + ", not gRPC");
        }
        return head;
    }

    @Override
    public void close() {
        client.close();
    }

    private record JettyCall(
            Request request,
            AsyncRequestContent requests,
            BooleanSupplier hasRequestEnded,
            MetaData.Response head,
            ResponseBuffer body)
            implements Call {

        @Override
        public InputStream responses() {
            return head.getStatus() == TOO_LARGE ? InputStream.nullInputStream() : body;
        }

        /** The status is in the trailers, or in the headers of a response without messages. */
        @Override
        public Optional<Status> status() {
            if (head.getStatus() == TOO_LARGE) {
                return Optional.of(new Status(
                        GrpcException.INVALID_ARGUMENT,
                        FailureCause.REQUEST_TOO_LARGE,
                        "the request is too large for the proxy (HTTP 413)"));
            }
            HttpFields trailers = body.trailers();
            HttpFields fields = trailers.contains(STATUS) ? trailers : head.getHttpFields();
            String message = Optional.ofNullable(fields.get("grpc-message")).orElse("");
            return Optional.ofNullable(fields.get(STATUS))
                    .map(code -> new Status(
                            Integer.parseInt(code),
                            URLDecoder.decode(message.replace("+", "%2B"), StandardCharsets.UTF_8)));
        }

        @Override
        public void send(ByteBuffer message) {
            requests.write(message, Callback.NOOP);
        }

        @Override
        public void cancel() {
            body.close();
            // The reader can finish before Jetty has reported the end of the request or the response. An abort would
            // then reset a stream that has ended, and free its slot while Jetty still counts it. But a server may also
            // respond early and never read the rest of the request, and only an abort closes that stream.
            if (!hasRequestEnded.getAsBoolean() || !body.isFullyRead()) {
                var _ = request.abort(new IOException("closed"));
            }
        }
    }
}
