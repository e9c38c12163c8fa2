package io.e3fx.launcher.client.v3;

import com.google.protobuf.Message;
import io.e3fx.launcher.client.ClientLimits;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Exchange;
import io.e3fx.launcher.client.FailureText;
import io.e3fx.launcher.client.NoAnswerException;
import io.e3fx.launcher.client.NotSentException;
import io.e3fx.launcher.client.RequestListener;
import io.e3fx.launcher.client.Tunnel;
import io.e3fx.launcher.client.http.Relay;
import io.e3fx.launcher.client.http.Transport;
import io.e3fx.messages.AuthenticateRequest;
import io.e3fx.messages.MemberListRequest;
import io.e3fx.messages.MessageJson;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.TxnRequest;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;
import org.eclipse.jetty.client.AsyncRequestContent;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.InputStreamResponseListener;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http2.client.HTTP2Client;
import org.eclipse.jetty.io.ClientConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.HostPort;
import org.eclipse.jetty.util.SocketAddressResolver;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** Sends one call of gRPC to one endpoint, over connections that are kept. Thread-safe. */
final class GrpcTransport implements V3Transport {

    private static final String CONTENT_TYPE = "application/grpc";
    private static final int PREFIX_BYTES = 5;
    private static final int OK = 200;
    private static final int MOST_THREADS = 32;

    /** A large directory comes in without waiting for each acknowledgement. */
    private static final int WINDOW_BYTES = 8 << 20;

    /** A member may be at work on some gigabytes before it answers. */
    private static final Duration PATIENCE = Duration.ofMinutes(30);

    private static final Duration LEADER_CHECK_TIMEOUT = Duration.ofSeconds(1);

    static {
        // Jetty would start JMX to find this number, a tenth of a second for each command of ctl.
        System.setProperty("org.eclipse.jetty.util.referencesPerCacheLine", "16");
    }

    private final ClientOptions options;
    private final ClientLimits limits;
    private final Duration streamIdleTimeout;
    private final HttpClient http;

    GrpcTransport(ClientOptions options) {
        this.options = options;
        this.limits = options.limits();
        this.streamIdleTimeout = Duration.ZERO;
        SslContextFactory.Client tls = new SslContextFactory.Client();
        options.tls().ifPresent(tls::setSslContext);
        ClientConnector connector = new ClientConnector();
        connector.setSslContextFactory(tls);
        // Loading TLS and the trust store is slow, so the first https request starts it.
        connector.unmanage(tls);
        connector.setConnectTimeout(limits.connectTimeout());
        HTTP2Client http2 = new HTTP2Client(connector);
        http2.setInitialSessionRecvWindow(2 * WINDOW_BYTES);
        http2.setInitialStreamRecvWindow(WINDOW_BYTES);
        QueuedThreadPool threads = new QueuedThreadPool(MOST_THREADS, 2);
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

    /** Jetty resolves the host for each new connection, which then goes to a relay of its own. */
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

    private GrpcTransport(GrpcTransport origin, ClientLimits limits) {
        this.options = origin.options;
        this.limits = limits;
        this.streamIdleTimeout = limits.idleTimeout();
        this.http = origin.http;
    }

    @Override
    public GrpcTransport patient() {
        return new GrpcTransport(
                this,
                new ClientLimits(
                        limits.connectTimeout(),
                        PATIENCE,
                        PATIENCE,
                        limits.maxReplyBytes(),
                        limits.maxEventBytes(),
                        limits.maxTargetBytes()));
    }

    @Override
    public GrpcTransport withMaxReplyBytes(long maxBytes) {
        return new GrpcTransport(
                this,
                new ClientLimits(
                        limits.connectTimeout(),
                        limits.answerTimeout(),
                        limits.idleTimeout(),
                        Math.min(maxBytes, limits.maxReplyBytes()),
                        limits.maxEventBytes(),
                        limits.maxTargetBytes()));
    }

    @Override
    public <A extends Message> A ask(Endpoint endpoint, V3Method<A> rpc, Message question, Optional<String> token)
            throws IOException, GrpcException, InterruptedException {
        Map<String, String> metadata = metadata(token);
        try {
            return ask(endpoint, rpc, question, metadata);
        } catch (NoAnswerException silence) {
            if (waitsForQuorum(rpc, question)) {
                requireLeader(endpoint);
            }
            throw silence;
        }
    }

    /** Whether it is a read that a member without a leader holds back instead of rejecting it. */
    private static boolean waitsForQuorum(V3Method<?> rpc, Message request) {
        return switch (request) {
            case RangeRequest range -> !range.getSerializable();
            case TxnRequest txn ->
                rpc.isRead()
                        && !txn.getSuccessList().stream()
                                .allMatch(op -> op.getRequestRange().getSerializable());
            default -> request instanceof AuthenticateRequest;
        };
    }

    /**
     * Tells a member without a leader from one that does not respond. etcd checks {@code hasleader} before anything else, so
     * this needs no login.
     *
     * @throws GrpcException only if the member reports that it has no leader
     */
    private void requireLeader(Endpoint endpoint) throws GrpcException, InterruptedException {
        Duration timeout = Collections.min(List.of(limits.answerTimeout(), LEADER_CHECK_TIMEOUT));
        try {
            var _ = new GrpcTransport(this, limits.withTimeouts(limits.connectTimeout(), timeout))
                    .ask(
                            endpoint,
                            V3Method.MEMBERS,
                            MemberListRequest.getDefaultInstance(),
                            Map.of("hasleader", "true"));
        } catch (GrpcException rejection) {
            if (rejection.text().contains("no leader")) {
                throw rejection;
            }
        } catch (IOException _) {
            // The caller reports its own timeout.
        }
    }

    private static Map<String, String> metadata(Optional<String> token) {
        return token.map(value -> Map.of("token", value)).orElse(Map.of());
    }

    private <A extends Message> A ask(
            Endpoint endpoint, V3Method<A> rpc, Message question, Map<String, String> metadata)
            throws IOException, GrpcException, InterruptedException {
        try (GrpcAnswer<A> answer = open(endpoint, rpc, List.of(question), metadata, limits.idleTimeout())) {
            A message = answer.next().orElseThrow(() -> new EOFException("the response has no message"));
            if (answer.next().isPresent()) {
                throw new IOException("the response has more than one message");
            }
            return message;
        }
    }

    @Override
    public <A extends Message> GrpcAnswer<A> open(
            Endpoint endpoint, V3Method<A> rpc, List<? extends Message> questions, Optional<String> token)
            throws IOException, InterruptedException {
        return open(endpoint, rpc, questions, metadata(token), streamIdleTimeout);
    }

    private <A extends Message> GrpcAnswer<A> open(
            Endpoint endpoint,
            V3Method<A> rpc,
            List<? extends Message> questions,
            Map<String, String> metadata,
            Duration idleTimeout)
            throws IOException, InterruptedException {
        if (endpoint.isSecure()) {
            LifeCycle.start(http.getSslContextFactory());
        }
        URI shown = URI.create(endpoint + rpc.gatewayPath());
        // The log must not show the user's password.
        boolean isLogged = !options.listener().equals(RequestListener.NONE)
                && !(questions.getFirst() instanceof AuthenticateRequest);
        Optional<String> text = isLogged ? Optional.of(MessageJson.text(questions.getFirst())) : Optional.empty();
        options.listener().sending("POST", shown, text);
        long began = System.nanoTime();
        OptionalInt status = OptionalInt.empty();
        Optional<String> problem = Optional.of("cancelled");
        try {
            AsyncRequestContent content = new AsyncRequestContent(CONTENT_TYPE);
            for (int i = 0; i < questions.size(); i++) {
                // etcd resets a stream that is still open when it has responded, and Jetty then drops the response.
                // So END_STREAM goes with the last message and not in a frame of its own.
                boolean isLast = idleTimeout.isPositive() && i == questions.size() - 1;
                content.write(isLast, framed(questions.get(i)), Callback.NOOP);
            }
            Request request = http.newRequest(URI.create(Transport.reachable(endpoint, options) + rpc.path()))
                    .method(HttpMethod.POST)
                    .idleTimeout(idleTimeout.toMillis(), TimeUnit.MILLISECONDS)
                    .headers(fields -> {
                        fields.put("te", "trailers");
                        metadata.forEach(fields::put);
                    })
                    .body(content);
            GrpcAnswer<A> answer = send(request, content, rpc);
            status = OptionalInt.of(OK);
            problem = Optional.empty();
            return answer;
        } catch (IOException e) {
            problem = Optional.of(FailureText.of(e));
            throw e;
        } finally {
            options.listener()
                    .ended(new Exchange(
                            "POST", shown, text, Duration.ofNanos(System.nanoTime() - began), status, problem));
        }
    }

    static ByteBuffer framed(Message message) {
        byte[] bytes = message.toByteArray();
        return ByteBuffer.allocate(PREFIX_BYTES + bytes.length)
                .put((byte) 0)
                .putInt(bytes.length)
                .put(bytes)
                .flip();
    }

    private <A extends Message> GrpcAnswer<A> send(Request request, AsyncRequestContent content, V3Method<A> rpc)
            throws IOException, InterruptedException {
        InputStreamResponseListener listener = new InputStreamResponseListener();
        request.send(listener);
        try {
            Response response = listener.get(limits.answerTimeout().toMillis(), TimeUnit.MILLISECONDS);
            String type = Optional.ofNullable(response.getHeaders().get("content-type"))
                    .orElse("");
            if (response.getStatus() != OK || !type.startsWith(CONTENT_TYPE)) {
                var _ = request.abort(new IOException("not a gRPC response"));
                throw new IOException("HTTP " + response.getStatus() + ", not gRPC");
            }
            return new GrpcAnswer<>(request, content, response, listener.getInputStream(), rpc, limits.maxReplyBytes());
        } catch (InterruptedException e) {
            var _ = request.abort(e);
            throw e;
        } catch (TimeoutException e) {
            var _ = request.abort(e);
            throw new NoAnswerException(
                    "no response within " + limits.answerTimeout().toMillis() + " ms", e);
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

    /** Ends what is under way. */
    @Override
    public void close() {
        try {
            http.stop();
        } catch (Exception e) {
            throw new IllegalStateException("cannot stop the client", e);
        }
    }
}
