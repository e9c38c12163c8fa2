package io.e3fx.client.v3.rpc;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.http.Relay;
import io.e3fx.client.http.Transport;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.GrpcChannel;
import io.e3fx.client.transport.NoResponseException;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.client.transport.Tunnel;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;
import org.eclipse.jetty.client.AsyncRequestContent;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.InputStreamResponseListener;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http2.client.HTTP2Client;
import org.eclipse.jetty.io.ClientConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.HostPort;
import org.eclipse.jetty.util.SocketAddressResolver;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** gRPC over Jetty's HTTP/2 client, with persistent connections. */
final class JettyChannel implements GrpcChannel {

    private static final String CONTENT_TYPE = "application/grpc";
    private static final String STATUS = "grpc-status";
    private static final int OK = 200;
    private static final int MAX_THREADS = 32;

    static {
        // Set this property so that Jetty does not start JMX to compute it. Starting JMX would add 100 ms to every ctl
        // command.
        System.setProperty("org.eclipse.jetty.util.referencesPerCacheLine", "16");
    }

    private final ClientOptions options;
    private final HttpClient http;

    JettyChannel(ClientOptions options) {
        this.options = options;
        ClientLimits limits = options.limits();
        SslContextFactory.Client tls = new SslContextFactory.Client();
        options.tls().ifPresent(tls::setSslContext);
        ClientConnector connector = new ClientConnector();
        connector.setSslContextFactory(tls);
        // Start TLS lazily on the first https request, because loading TLS and the trust store is slow.
        connector.unmanage(tls);
        connector.setConnectTimeout(limits.connectTimeout());
        HTTP2Client http2 = new HTTP2Client(connector);
        StreamWindows.configure(http2);
        QueuedThreadPool threads = new QueuedThreadPool(MAX_THREADS, 2);
        threads.setName("grpc");
        threads.setDaemon(true);
        http = new HttpClient(new KeepAliveTransport(http2, limits.idleTimeout()));
        http.setIdleTimeout(limits.idleTimeout().toMillis());
        http.setExecutor(threads);
        http.setFollowRedirects(false);
        options.tunnel().ifPresent(tunnel -> http.setSocketAddressResolver(through(tunnel, limits.connectTimeout())));
        try {
            http.start();
        } catch (Exception e) {
            throw new IllegalStateException("cannot start the client", e);
        }
    }

    /**
     * Returns a resolver that routes connections through the tunnel. Jetty calls it for each new connection, so each
     * connection gets its own relay.
     */
    private static SocketAddressResolver through(Tunnel tunnel, Duration timeout) {
        return (host, port, _, promise) -> Thread.ofVirtual()
                .name("tunnel-connect")
                .start(() -> {
                    try {
                        Endpoint member = Endpoint.parse(HostPort.normalizeHost(host) + ":" + port);
                        promise.succeeded(List.of(Relay.once(tunnel, member, timeout)));
                    } catch (ConnectException e) {
                        promise.failed(e);
                    }
                });
    }

    @Override
    public Call open(Start start, Duration timeout) throws IOException, InterruptedException {
        if (start.endpoint().isSecure()) {
            LifeCycle.start(http.getSslContextFactory());
        }
        AsyncRequestContent content = new AsyncRequestContent(CONTENT_TYPE);
        for (int i = 0; i < start.messages().size(); i++) {
            // Send END_STREAM with the last message. A separate END_STREAM frame could arrive after etcd has responded.
            // etcd would then reset the stream, and Jetty would drop the response.
            boolean isLast =
                    start.idleTimeout().isPositive() && i == start.messages().size() - 1;
            content.write(isLast, start.messages().get(i), Callback.NOOP);
        }
        Request request = http.newRequest(URI.create(Transport.reachable(start.endpoint(), options) + start.path()))
                .method(HttpMethod.POST)
                .agent(options.userAgent())
                .idleTimeout(start.idleTimeout().toMillis(), TimeUnit.MILLISECONDS)
                .headers(fields -> {
                    fields.put("te", "trailers");
                    options.headers().forEach(fields::put);
                    start.metadata().forEach(fields::put);
                })
                .body(content);
        Call call = send(request, content, timeout);
        options.environment().ports().ifPresent(ports -> ports.grpcResponded(start.endpoint()));
        return call;
    }

    private static Call send(Request request, AsyncRequestContent content, Duration timeout)
            throws IOException, InterruptedException {
        InputStreamResponseListener listener = new InputStreamResponseListener();
        request.send(listener);
        try {
            Response response = listener.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            String type = Optional.ofNullable(response.getHeaders().get("content-type"))
                    .orElse("");
            if (response.getStatus() != OK || !type.startsWith(CONTENT_TYPE)) {
                var _ = request.abort(new IOException("not a gRPC response"));
                throw new IOException("HTTP " + response.getStatus() + ", not gRPC");
            }
            return new JettyCall(request, content, response, listener.getInputStream());
        } catch (InterruptedException e) {
            var _ = request.abort(e);
            throw e;
        } catch (TimeoutException e) {
            var _ = request.abort(e);
            throw new NoResponseException(timeout, e);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            if (cause instanceof ConnectException
                    || cause instanceof SocketTimeoutException
                    || cause instanceof UnresolvedAddressException
                    || cause instanceof UnknownHostException
                    || cause instanceof SSLHandshakeException) {
                throw new NotSentException(FailureText.of(cause), cause);
            }
            throw new IOException(FailureText.of(cause), cause);
        }
    }

    @Override
    public void close() {
        try {
            http.stop();
        } catch (Exception e) {
            throw new IllegalStateException("cannot stop the client", e);
        }
    }

    private record JettyCall(Request request, AsyncRequestContent requests, Response response, InputStream responses)
            implements Call {

        /** The status is in the trailers, or in the headers of a response without messages. */
        @Override
        public Optional<Status> status() {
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
