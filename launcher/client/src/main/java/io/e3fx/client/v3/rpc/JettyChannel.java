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
import java.util.function.Consumer;
import org.eclipse.jetty.client.AsyncRequestContent;
import org.eclipse.jetty.client.ConnectionPool;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.InputStreamResponseListener;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpMethod;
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
        var connection = client.connect(endpoint, timeout);
        StreamSlots slots = new StreamSlots(((ConnectionPool.MaxMultiplexable) connection)::getMaxMultiplex);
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
                connection.close();
            }
        };
    }

    private interface Sender {
        /** Waits until the request may be sent, and returns the action that sends it. */
        Consumer<Response.CompleteListener> admit(Request request) throws NotSentException, InterruptedException;
    }

    private Call open(Start start, Duration timeout, Sender sender) throws IOException, InterruptedException {
        AsyncRequestContent content = new AsyncRequestContent(CONTENT_TYPE);
        for (int i = 0; i < start.messages().size(); i++) {
            // Send END_STREAM with the last message. A separate END_STREAM frame could arrive after etcd has responded.
            // etcd would then reset the stream, and Jetty would drop the response.
            boolean isLast =
                    start.idleTimeout().isPositive() && i == start.messages().size() - 1;
            content.write(isLast, start.messages().get(i), Callback.NOOP);
        }
        Request request = client.newRequest(start.endpoint(), start.path())
                .tag(pools.getOrDefault(start.endpoint(), 0))
                .method(HttpMethod.POST)
                .idleTimeout(start.idleTimeout().toMillis(), TimeUnit.MILLISECONDS)
                .headers(fields -> {
                    fields.put("te", "trailers");
                    options.headers().forEach(fields::put);
                    start.metadata().forEach(fields::put);
                })
                .body(content);
        client.failWithConnection(request);
        Call call = send(request, content, timeout, sender);
        options.environment().ports().ifPresent(ports -> ports.grpcResponded(start.endpoint()));
        return call;
    }

    private static Call send(Request request, AsyncRequestContent content, Duration timeout, Sender sender)
            throws IOException, InterruptedException {
        InputStreamResponseListener listener = new InputStreamResponseListener();
        Consumer<Response.CompleteListener> dispatch = sender.admit(request);
        Response response = JettyClient.send(request, () -> dispatch.accept(listener), timeout);
        String type =
                Optional.ofNullable(response.getHeaders().get("content-type")).orElse("");
        if (response.getStatus() == TOO_LARGE) {
            return new JettyCall(request, content, response, InputStream.nullInputStream());
        }
        if (response.getStatus() != OK || !type.startsWith(CONTENT_TYPE)) {
            var _ = request.abort(new IOException("not a gRPC response"));
            throw new IOException("HTTP " + response.getStatus() + ", not gRPC");
        }
        return new JettyCall(request, content, response, listener.getInputStream());
    }

    @Override
    public void close() {
        client.close();
    }

    private record JettyCall(Request request, AsyncRequestContent requests, Response response, InputStream responses)
            implements Call {

        /** The status is in the trailers, or in the headers of a response without messages. */
        @Override
        public Optional<Status> status() {
            if (response.getStatus() == TOO_LARGE) {
                return Optional.of(new Status(
                        GrpcException.INVALID_ARGUMENT,
                        FailureCause.REQUEST_TOO_LARGE,
                        "the request is too large for the proxy (HTTP 413)"));
            }
            HttpFields trailers = response.getTrailers();
            HttpFields fields = trailers != null && trailers.contains(STATUS) ? trailers : response.getHeaders();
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
            var _ = request.abort(new IOException("closed"));
        }
    }
}
