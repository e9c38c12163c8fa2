package io.e3fx.client.http;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.tls.TlsContext;
import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.NoResponseException;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.transport.TransportException;
import io.e3fx.client.transport.TunnelException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.eclipse.jetty.client.Connection;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.ProxyAuthenticationProtocolHandler;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.client.RetryableRequestException;
import org.eclipse.jetty.client.WWWAuthenticationProtocolHandler;
import org.eclipse.jetty.http.HttpCookieStore;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Jetty's client, as gRPC and HTTP/1.1 both use it. It sends each request at most once and returns the response
 * unchanged: it follows no redirect, meets no authentication challenge, decodes no content and stores no cookie. It
 * starts with the first request. Thread-safe.
 */
public final class JettyClient implements AutoCloseable {

    private static final int MAX_THREADS = 32;

    /** The attribute of an https request that holds its {@link RejectionProbe}. */
    private static final String TLS = "e3fx.tls";

    static {
        // Set this property so that Jetty does not start JMX to compute it. Starting JMX would add 100 ms to every ctl
        // command.
        System.setProperty("org.eclipse.jetty.util.referencesPerCacheLine", "16");
    }

    private final String name;
    private final ClientOptions options;
    private final Supplier<HttpClient> factory;
    private final Map<Endpoint, RejectionProbe> probes = new ConcurrentHashMap<>();
    private @Nullable Started started;
    private boolean isClosed;

    private record Started(HttpClient http, Optional<SocksRoute> route) {}

    /**
     * Creates the client.
     *
     * @param name the name of its threads
     * @param factory returns a client with the protocol's transport and settings
     */
    public JettyClient(String name, ClientOptions options, Supplier<HttpClient> factory) {
        this.name = name;
        this.options = options;
        this.factory = factory;
    }

    /** Starts the client ahead of its first request. */
    synchronized void prepare() throws InterruptedException {
        if (started == null && !isClosed) {
            started = start(factory.get());
        }
    }

    /** Creates a request. Waits for the tunnel, if there is one. */
    public Request newRequest(Endpoint endpoint, String target) throws NotSentException, InterruptedException {
        URI uri = URI.create(reachable(endpoint) + target);
        Started client = started();
        if (client.route().isPresent()) {
            client.route().get().prepare(endpoint);
        }
        Request request = client.http().newRequest(uri).agent(options.userAgent());
        if (endpoint.isSecure()) {
            LifeCycle.start(client.http().getSslContextFactory());
            request.attribute(
                    TLS, probes.computeIfAbsent(endpoint.toAnyMember(), at -> new RejectionProbe(at, options)));
        }
        return request;
    }

    /** Makes an HTTP/2 request fail if its connection closes before it is complete. */
    public void failWithConnection(Request request) throws NotSentException, InterruptedException {
        ClosedConnectionCheck.attach(request, started().http().getScheduler());
    }

    /** Opens a connection outside the pool. */
    public Connection connect(Endpoint endpoint, Duration timeout) throws NotSentException, InterruptedException {
        Request request = newRequest(endpoint, "/");
        CompletableFuture<Connection> opened =
                started().http().resolveDestination(request).newConnection();
        try {
            return opened.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            var _ = opened.thenAccept(Connection::close);
            throw e;
        } catch (TimeoutException e) {
            var _ = opened.thenAccept(Connection::close);
            throw notSent(new NoResponseException(timeout, e));
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            Optional<SSLHandshakeException> rejection = rejection(request, cause);
            throw notSent(rejection.isPresent() ? rejection.get() : cause);
        }
    }

    /**
     * Sends a request and waits for the head of the response. Aborts the request on a timeout or an interrupt.
     *
     * @throws NotSentException if the member definitely did not receive the request
     * @throws IOException if the member may have received the request
     */
    public static Response send(Request request, Response.CompleteListener listener, Duration timeout)
            throws IOException, InterruptedException {
        return send(request, () -> request.send(listener), timeout);
    }

    /** Like the other {@code send}, but {@code dispatch} hands the request to Jetty. */
    public static Response send(Request request, Runnable dispatch, Duration timeout)
            throws IOException, InterruptedException {
        // Jetty begins a request once it has an open connection, and before it writes the first byte.
        AtomicBoolean hasBegun = new AtomicBoolean();
        CompletableFuture<Response> head = new CompletableFuture<>();
        request.onRequestBegin(_ -> hasBegun.set(true))
                .onResponseHeaders(head::complete)
                .onComplete(result -> {
                    if (result.isFailed()) {
                        head.completeExceptionally(result.getFailure());
                    }
                });
        dispatch.run();
        try {
            return head.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            var _ = request.abort(e);
            throw e;
        } catch (TimeoutException e) {
            // Abort first, so that the request cannot begin after the check.
            var _ = request.abort(e);
            NoResponseException silent = new NoResponseException(timeout, e);
            throw hasBegun.get() ? silent : new NotSentException(FailureText.of(silent), silent);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            if (isRefusedStream(cause)) {
                throw refusedStream(cause);
            }
            // In TLS 1.3, a server rejects the client certificate only after the client's side of the handshake.
            boolean isUnsent = !hasBegun.get() || cause instanceof SSLHandshakeException;
            throw failure(request, cause, isUnsent);
        }
    }

    /** Whether HTTP/2 guarantees that the server has not processed the request (RFC 9113 section 8.7). */
    private static boolean isRefusedStream(Throwable failure) {
        String text = String.valueOf(failure.getMessage());
        return switch (failure) {
            // The stream comes after the last one that a GOAWAY has accepted.
            case RetryableRequestException _ -> true;
            // Jetty could not create the stream.
            case IllegalStateException _ -> text.equals("session closed") || text.startsWith("Max local stream count");
            default -> text.equals("refused_stream_error");
        };
    }

    /** Reports a request that the server has refused without processing it. */
    public static NotSentException refusedStream(Throwable failure) {
        String problem = "the server accepts no more requests on the connection";
        return new NotSentException(problem, new TransportException(FailureCause.STREAM_REFUSED, problem, failure));
    }

    /** Returns the failed handshake that explains why a connection was closed, if there is one. */
    private static Optional<SSLHandshakeException> rejection(Request request, Throwable cause)
            throws InterruptedException {
        if (FailureText.causeOfTransfer(cause) != FailureCause.CONNECTION_CLOSED
                || !(request.getAttributes().get(TLS) instanceof RejectionProbe probe)) {
            return Optional.empty();
        }
        return probe.run()
                .map(problem -> outdatedCertificate(request, cause).orElse(problem))
                .map(problem ->
                        new SSLHandshakeException(problem.text(), new CertificateProblem.Failure(problem, cause)));
    }

    private static Optional<CertificateProblem> outdatedCertificate(Request request, Throwable cause) {
        return request.getAttributes().get(TLS) instanceof RejectionProbe probe
                ? TlsContext.of(probe.options()).flatMap(tls -> tls.clientProblem(cause, Scheduler.SYSTEM.instant()))
                : Optional.empty();
    }

    private static IOException failure(Request request, Throwable cause, boolean isUnsent) throws InterruptedException {
        Optional<SSLHandshakeException> rejection = rejection(request, cause);
        if (rejection.isPresent()) {
            // The server may have executed a request that was sent, and then restarted with another CA.
            return isUnsent
                    ? notSent(rejection.get())
                    : new SSLHandshakeException(
                            FailureText.of(rejection.get()), rejection.get().getCause());
        }
        Optional<CertificateProblem> problem = outdatedCertificate(request, cause);
        if (problem.isEmpty()) {
            return isUnsent
                    ? notSent(cause)
                    : new TransportException(FailureText.causeOfTransfer(cause), FailureText.ofTransfer(cause), cause);
        }
        var explained = new CertificateProblem.Failure(problem.get(), cause);
        return isUnsent
                ? notSent(new SSLHandshakeException(problem.get().text(), explained))
                : new IOException(
                        FailureText.CONNECTION_CLOSED + "; " + problem.get().text(), explained);
    }

    /** Reports a connection that could not be opened, with a cause by which {@code Attempt} can classify it. */
    private static NotSentException notSent(Throwable failure) {
        Throwable cause = failure;
        if (failure instanceof TimeoutException) {
            cause = new SocketTimeoutException(FailureText.CONNECT_TIMEOUT);
        } else if (!(failure instanceof SSLException) && FailureText.causeOf(failure) == FailureCause.NO_HTTP2) {
            cause = new ProtocolException(FailureText.NO_HTTP2).initCause(failure);
        }
        return new NotSentException(FailureText.of(cause), cause);
    }

    /** Replaces a host name that contains an underscore with its IP address, because Jetty rejects such a URI. */
    private Endpoint reachable(Endpoint endpoint) throws NotSentException {
        if (endpoint.uri().getHost() != null) {
            return endpoint;
        }
        if (options.tunnel().isPresent()) {
            String reason = "a host name with an underscore cannot be used through a tunnel; use its IP address";
            throw new NotSentException(reason, new TunnelException(reason));
        }
        try {
            InetAddress address = InetAddress.getByName(endpoint.host());
            String literal = address.getHostAddress();
            return Endpoint.parse(endpoint.uri().getScheme()
                    + "://"
                    + (address instanceof Inet6Address ? "[" + literal + "]" : literal)
                    + ":"
                    + endpoint.port());
        } catch (UnknownHostException e) {
            throw new NotSentException(FailureText.UNKNOWN_HOST, e);
        }
    }

    private synchronized Started started() throws NotSentException, InterruptedException {
        if (isClosed) {
            throw new NotSentException("the client is closed", new ConnectException("the client is closed"));
        }
        if (started == null) {
            started = start(factory.get());
        }
        return started;
    }

    private Started start(HttpClient http) throws InterruptedException {
        SslContextFactory.Client tls = new SslContextFactory.Client();
        options.tls().ifPresent(tls::setSslContext);
        http.setSslContextFactory(tls);
        // Start TLS lazily on the first https request, because loading TLS and the trust store is slow.
        http.getClientConnector().unmanage(tls);
        QueuedThreadPool threads = new QueuedThreadPool(MAX_THREADS, 2);
        threads.setName(name);
        threads.setDaemon(true);
        http.setExecutor(threads);
        http.setScheduler(new ScheduledExecutorScheduler(name + "-timer", true));
        http.setConnectTimeout(options.limits().connectTimeout().toMillis());
        http.setIdleTimeout(options.limits().idleTimeout().toMillis());
        http.setFollowRedirects(false);
        http.setHttpCookieStore(new HttpCookieStore.Empty());
        Optional<SocksRoute> route = options.tunnel().map(tunnel -> new SocksRoute(tunnel, options.limits()));
        route.ifPresent(http.getProxyConfiguration()::addProxy);
        try {
            http.start();
        } catch (InterruptedException e) {
            stop(http);
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("cannot start the client", e);
        }
        // Jetty installs these when it starts.
        List.of(WWWAuthenticationProtocolHandler.NAME, ProxyAuthenticationProtocolHandler.NAME)
                .forEach(http.getProtocolHandlers()::remove);
        http.getContentDecoderFactories().clear();
        return new Started(http, route);
    }

    /** Aborts the requests in flight. */
    @Override
    public synchronized void close() {
        isClosed = true;
        if (started != null) {
            stop(started.http());
        }
    }

    /** Stops a client. A cancelled task closes its client too, and Jetty cannot stop on an interrupted thread. */
    private static void stop(HttpClient http) {
        boolean isInterrupted = Thread.interrupted();
        try {
            http.stop();
        } catch (InterruptedException _) {
            isInterrupted = true;
        } catch (Exception e) {
            throw new IllegalStateException("cannot stop the client", e);
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
