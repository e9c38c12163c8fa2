package io.e3fx.client.http;

import com.google.protobuf.Message;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.tls.TlsHandshake;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.HttpChannel;
import io.e3fx.client.transport.NoResponseException;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.client.transport.PortProtocols;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;

/** HTTP/1.1 over the JDK's client, with persistent connections. */
final class JdkChannel implements HttpChannel {

    private static final String HOST = "Host";

    static {
        // Lets the JDK's client send a custom Host header. The JDK reads this property only once.
        System.setProperty("jdk.httpclient.allowRestrictedHeaders", HOST);
    }

    private final ClientOptions options;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();

    private final Optional<TunnelProxy> proxy;
    private final PortProtocols ports;

    /**
     * The HTTP clients, keyed by whether they use https. Each is built on first use, because loading TLS and the trust
     * store is slow.
     */
    private final Map<Boolean, HttpClient> clients = new HashMap<>();

    JdkChannel(ClientOptions options) {
        this.options = options;
        this.ports = options.environment().ports().orElseGet(() -> new PortProtocols(options.scheduler()));
        this.proxy = options.tunnel()
                .map(tunnel -> new TunnelProxy(tunnel, options.limits().connectTimeout()));
    }

    private synchronized HttpClient client(boolean isSecure) {
        if (executor.isShutdown()) {
            throw new RejectedExecutionException();
        }
        return clients.computeIfAbsent(isSecure, this::newClient);
    }

    private HttpClient newClient(boolean isSecure) {
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(options.limits().connectTimeout())
                .executor(executor);
        if (isSecure) {
            options.tls().ifPresent(builder::sslContext);
        } else {
            builder.sslContext(NoTls.CONTEXT);
        }
        proxy.ifPresent(builder::proxy);
        return builder.build();
    }

    @Override
    public Head send(Message message, Duration timeout, HttpResponse.BodySubscriber<?> responseBody)
            throws IOException, InterruptedException {
        Endpoint endpoint = message.endpoint();
        if (ports.isGrpcOnly(endpoint, () -> isGrpcOnly(endpoint, timeout))) {
            throw new NotSentException(FailureText.GRPC_ONLY, new ProtocolException(FailureText.GRPC_ONLY));
        }
        try {
            return exchange(request(message).build(), timeout, responseBody);
        } catch (IOException e) {
            ports.httpFailed(endpoint);
            throw e;
        }
    }

    /**
     * Probes a port. ALPN alone cannot tell, because etcd selects HTTP/2 on every TLS port. A gRPC server that rejects a
     * request over HTTP/2 may still share its port with an HTTP/1.1 server, as in {@code etcd grpc-proxy}.
     */
    private boolean isGrpcOnly(Endpoint endpoint, Duration timeout) throws NotSentException, InterruptedException {
        try {
            return (!endpoint.isSecure() || isGrpcServer(endpoint, timeout))
                    && TlsHandshake.of(options, timeout).speaksOnlyHttp2(endpoint);
        } catch (NotSentException e) {
            throw e;
        } catch (IOException e) {
            throw new NotSentException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Requests the version over HTTP/2, if the server selects it. A gRPC server rejects only that stream: with a gRPC
     * status, or in older releases of grpc-go with RST_STREAM.
     */
    private boolean isGrpcServer(Endpoint endpoint, Duration timeout) throws IOException, InterruptedException {
        HttpRequest probe = request(new Message(endpoint, "GET", "/version", Map.of(), Optional.empty()))
                .version(HttpClient.Version.HTTP_2)
                .build();
        try {
            return exchange(probe, timeout, HttpResponse.BodySubscribers.discarding())
                    .headers()
                    .firstValue("grpc-status")
                    .isPresent();
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("RST_STREAM")) {
                return true;
            }
            throw e;
        }
    }

    private Head exchange(HttpRequest request, Duration timeout, HttpResponse.BodySubscriber<?> responseBody)
            throws IOException, InterruptedException {
        Future<? extends HttpResponse<?>> pending = begin(request, responseBody);
        try {
            HttpResponse<?> response = pending.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            Optional<String> failure = proxy.flatMap(own -> own.failure(response));
            if (failure.isPresent()) {

                throw new NotSentException(failure.get(), new ConnectException(failure.get()));
            }
            return new Head(response.statusCode(), response.headers());
        } catch (InterruptedException e) {
            pending.cancel(true);
            throw e;
        } catch (TimeoutException e) {
            pending.cancel(true);
            throw new NoResponseException(timeout, e);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            if (proxy.isPresent() && TunnelProxy.isRejectedConnect(cause)) {
                throw new NotSentException("not reachable through the tunnel", cause);
            }
            if (cause instanceof ConnectException
                    || cause instanceof HttpConnectTimeoutException
                    || cause instanceof SSLHandshakeException) {
                throw new NotSentException(FailureText.of(cause), cause);
            }
            throw new IOException(FailureText.of(cause) + rejectionOverTls(request, cause), cause);
        }
    }

    /**
     * Returns a hint if the server may have rejected the client certificate. This is a guess: in TLS 1.3 the rejection
     * comes after the handshake, and its alert may be lost with the connection (RFC 8446 section 4.4.2.4).
     */
    private static String rejectionOverTls(HttpRequest request, Throwable cause) {
        return "https".equals(request.uri().getScheme()) && FailureText.isConnectionClosed(cause)
                ? "; the server may require a valid client certificate"
                : "";
    }

    private <T> Future<HttpResponse<T>> begin(HttpRequest request, HttpResponse.BodySubscriber<T> body)
            throws NotSentException {
        try {
            return client("https".equals(request.uri().getScheme())).sendAsync(request, _ -> body);
        } catch (RejectedExecutionException e) {
            throw new NotSentException("the client is closed", e);
        }
    }

    private HttpRequest.Builder request(Message message) throws NotSentException {
        Endpoint endpoint = message.endpoint();
        HttpRequest.Builder builder = HttpRequest.newBuilder(
                        URI.create(Transport.reachable(endpoint, options) + message.target()))
                .header("User-Agent", options.userAgent())
                .method(
                        message.method(),
                        message.body()
                                .map(HttpRequest.BodyPublishers::ofString)
                                .orElse(HttpRequest.BodyPublishers.noBody()));
        if (endpoint.uri().getHost() == null) {
            builder.header(HOST, endpoint.authority());
        }
        if (proxy.isPresent()) {
            proxy.get().prepare(endpoint);
        }
        message.headers().forEach(builder::header);
        return builder;
    }

    @Override
    public synchronized void close() {
        clients.values().forEach(HttpClient::shutdownNow);
        executor.shutdownNow();
        proxy.ifPresent(TunnelProxy::close);
    }
}
