package io.e3fx.client.http;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.tls.TlsHandshake;
import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.HttpChannel;
import io.e3fx.client.transport.HttpHeaders;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.client.transport.PortProtocols;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import javax.net.ssl.SSLHandshakeException;
import org.eclipse.jetty.client.BytesRequestContent;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.HttpClientTransport;
import org.eclipse.jetty.client.Origin;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.client.Result;
import org.eclipse.jetty.client.transport.HttpClientConnectionFactory;
import org.eclipse.jetty.client.transport.HttpClientTransportDynamic;
import org.eclipse.jetty.client.transport.HttpClientTransportOverHTTP;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http2.client.HTTP2Client;
import org.eclipse.jetty.http2.client.transport.ClientConnectionFactoryOverHTTP2;
import org.eclipse.jetty.io.ClientConnector;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.jspecify.annotations.Nullable;

/** HTTP/1.1 over Jetty's client, with persistent connections. */
final class Http1Channel implements HttpChannel {

    /** Each watch holds a connection, so Jetty's default of 64 could leave none for other requests. */
    private static final int MAX_CONNECTIONS_PER_MEMBER = 4096;

    /** Jetty's default is 8 KiB for a request, which a long key and a token may exceed, and no limit for a response. */
    private static final int MAX_HEADER_BYTES = 64 << 10;

    private final ClientOptions options;
    private final PortProtocols ports;

    // Separate clients, so that a command without TLS loads no HTTP/2.
    private final JettyClient plain;
    private final JettyClient secure;

    Http1Channel(ClientOptions options) {
        this.options = options;
        this.ports = options.environment().ports().orElseGet(() -> new PortProtocols(options.scheduler()));
        this.plain = new JettyClient("http", options, () -> newClient(new HttpClientTransportOverHTTP(1)));
        this.secure = new JettyClient("https", options, () -> newClient(TlsTransport.create(options.limits())));
    }

    private HttpClient newClient(HttpClientTransport transport) {
        HttpClient http = new HttpClient(transport);
        http.setMaxConnectionsPerDestination(MAX_CONNECTIONS_PER_MEMBER);
        http.setMaxRequestHeadersSize(MAX_HEADER_BYTES);
        http.setMaxResponseHeadersSize(MAX_HEADER_BYTES);
        http.addBean(new Connection.Listener() {
            @Override
            public void onClosed(Connection connection) {
                options.passwordGuard().httpConnectionClosed();
            }
        });
        return http;
    }

    @Override
    public void prepare(Endpoint endpoint) throws InterruptedException {
        (endpoint.isSecure() ? secure : plain).prepare();
    }

    @Override
    public Head send(Message message, Duration timeout, Flow.Subscriber<List<ByteBuffer>> responseBody)
            throws IOException, InterruptedException {
        Endpoint endpoint = message.endpoint();
        if (ports.isGrpcOnly(endpoint, () -> isGrpcOnly(endpoint, timeout))) {
            throw new NotSentException(FailureText.GRPC_ONLY, new ProtocolException(FailureText.GRPC_ONLY));
        }
        try {
            Request request = request(message).version(HttpVersion.HTTP_1_1);
            BodyPump pump = new BodyPump(request, responseBody);
            responseBody.onSubscribe(pump);
            Response response = exchange(request, pump, timeout);
            return new Head(
                    response.getStatus(),
                    new HttpHeaders(response.getHeaders().stream()
                            .collect(Collectors.groupingBy(
                                    HttpField::getLowerCaseName,
                                    Collectors.mapping(HttpField::getValue, Collectors.toList())))));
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
        Request probe = request(new Message(endpoint, "GET", "/version", Map.of(), Optional.empty()))
                .idleTimeout(timeout.multipliedBy(2).toMillis(), TimeUnit.MILLISECONDS);
        try {
            return exchange(probe, _ -> {}, timeout).getHeaders().contains("grpc-status");
        } catch (IOException e) {
            FailureCause cause = FailureText.causeOf(e);
            if (cause == FailureCause.STREAM_RESET || cause == FailureCause.STREAM_REFUSED) {
                return true;
            }
            throw e;
        }
    }

    /**
     * Adds a hint if the server may have rejected the client certificate. This is a guess: in TLS 1.3 the rejection
     * comes after the handshake, and its alert may be lost with the connection (RFC 8446 section 4.4.2.4).
     */
    private static Response exchange(Request request, Response.CompleteListener listener, Duration timeout)
            throws IOException, InterruptedException {
        try {
            return JettyClient.send(request, listener, timeout);
        } catch (IOException e) {
            Throwable cause = e.getCause();
            boolean isClosed = FailureText.causeOf(e) == FailureCause.CONNECTION_CLOSED;
            boolean isExplained = cause instanceof SSLHandshakeException || cause instanceof CertificateProblem.Failure;
            if (cause == null || !isClosed || isExplained) {
                throw e;
            }
            String message = e.getMessage()
                    + (request.getScheme().equals("https")
                            ? "; the server may require a valid client certificate"
                            : "");
            // The server did accept the connection, so an unsent request does not count as a failure to connect.
            throw e instanceof NotSentException
                    ? new NotSentException(message, new ProtocolException(message).initCause(cause))
                    : new ConnectionClosedException(message, cause);
        }
    }

    private Request request(Message message) throws NotSentException, InterruptedException {
        Endpoint endpoint = message.endpoint();
        Request request = (endpoint.isSecure() ? secure : plain)
                .newRequest(endpoint, message.target())
                .method(message.method())
                // The caller limits the wait for the head, and the reader that for the body.
                .idleTimeout(0, TimeUnit.MILLISECONDS)
                .headers(fields -> {
                    if (endpoint.uri().getHost() == null) {
                        fields.put(HttpHeader.HOST, endpoint.authority());
                    }
                    message.headers().forEach(fields::put);
                });
        message.body().ifPresent(text -> request.body(new BytesRequestContent(text.getBytes(StandardCharsets.UTF_8))));
        return request;
    }

    @Override
    public void close() {
        try (plain) {
            secure.close();
        }
    }

    /**
     * Passes a response body on, and reads each further chunk only when the subscriber asks for it. Sending a request
     * with this listener registers it for the content too.
     */
    private static final class BodyPump
            implements Response.AsyncContentListener, Response.CompleteListener, Flow.Subscription {
        private final Request request;
        private final Flow.Subscriber<List<ByteBuffer>> subscriber;
        private final AtomicReference<@Nullable Runnable> readNext = new AtomicReference<>();

        BodyPump(Request request, Flow.Subscriber<List<ByteBuffer>> subscriber) {
            this.request = request;
            this.subscriber = subscriber;
        }

        @Override
        public void onContent(Response response, Content.Chunk chunk, Runnable demander) {
            // Jetty reuses the chunk's buffer.
            ByteBuffer copy = ByteBuffer.allocate(chunk.remaining()).put(chunk.getByteBuffer());
            readNext.set(demander);
            subscriber.onNext(List.of(copy.flip()));
        }

        @Override
        public void onComplete(Result result) {
            // A complete response counts even if the server did not read the whole request.
            if (result.getResponseFailure() == null) {
                subscriber.onComplete();
            } else {
                subscriber.onError(result.getResponseFailure());
            }
        }

        @Override
        public void request(long count) {
            Runnable demander = readNext.getAndSet(null);
            if (demander != null) {
                demander.run();
            }
        }

        @Override
        public void cancel() {
            var _ = request.abort(new IOException("closed"));
        }
    }

    /**
     * HTTP/1.1 over TLS, and HTTP/2 for the probe. It always negotiates, because only then does Jetty finish the
     * handshake before a request begins. So a handshake that fails or stalls leaves the request unsent.
     */
    private static final class TlsTransport extends HttpClientTransportDynamic {
        private final ClientLimits limits;

        private TlsTransport(ClientConnector connector, ClientLimits limits) {
            super(
                    connector,
                    HttpClientConnectionFactory.HTTP11,
                    new ClientConnectionFactoryOverHTTP2.HTTP2(new HTTP2Client(connector)));
            this.limits = limits;
        }

        static HttpClientTransport create(ClientLimits limits) {
            ClientConnector connector = new ClientConnector() {
                @Override
                protected Connection newConnection(EndPoint endPoint, Map<String, Object> context) throws IOException {
                    endPoint.setIdleTimeout(limits.connectTimeout().toMillis());
                    return super.newConnection(endPoint, context);
                }
            };
            return new TlsTransport(connector, limits);
        }

        @Override
        public Origin newOrigin(Request request) {
            List<String> offered = super.newOrigin(request).getProtocol().getProtocols();
            return getHttpClient().createOrigin(request, new Origin.Protocol(offered, true));
        }

        @Override
        public Connection newConnection(EndPoint endPoint, Map<String, Object> context) throws IOException {
            endPoint.setIdleTimeout(limits.idleTimeout().toMillis());
            return super.newConnection(endPoint, context);
        }
    }
}
