package io.e3fx.launcher.client.http;

import io.e3fx.launcher.client.ClientLimits;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.ClusterIdentity;
import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Exchange;
import io.e3fx.launcher.client.FailureText;
import io.e3fx.launcher.client.NoAnswerException;
import io.e3fx.launcher.client.NotSentException;
import io.e3fx.launcher.client.WriteRule;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Sends one request to one endpoint, over connections that are kept. Thread-safe. */
public final class Transport implements AutoCloseable {

    private static final String HOST = "Host";

    static {
        // Without this, Java's client does not let us set the host; it looks once.
        System.setProperty("jdk.httpclient.allowRestrictedHeaders", HOST);
    }

    private final ClientOptions options;
    private final Optional<String> authorization;
    private final ClientLimits limits;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpClient http;
    private final Optional<TunnelProxy> proxy;

    /** Creates it with the user of the options. */
    public Transport(ClientOptions options) {
        this(options, options.credentials().map(Credentials::header));
    }

    /** With the value of the header {@code Authorization}. */
    public Transport(ClientOptions options, Optional<String> authorization) {
        this.options = options;
        this.authorization = authorization;
        this.limits = options.limits();
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(limits.connectTimeout())
                .executor(executor);
        options.tls().ifPresent(builder::sslContext);
        this.proxy = options.tunnel().map(tunnel -> new TunnelProxy(tunnel, limits.connectTimeout()));
        proxy.ifPresent(builder::proxy);
        this.http = builder.build();
    }

    ClientLimits limits() {
        return limits;
    }

    /** The cluster that may answer; absent: any. */
    Optional<ClusterIdentity> cluster() {
        return options.cluster();
    }

    /** Whether something may be changed. */
    WriteRule writing() {
        return options.writing();
    }

    /** A directory that the user may read. */
    public String directory() {
        return options.cluster().map(ClusterIdentity::directory).orElse("/");
    }

    /**
     * Sends and waits for the head of the answer. The body must be read or closed.
     *
     * @throws NotSentException when the member surely never saw the request
     * @throws IOException when it may have
     */
    HttpResponse<BodyStream> send(Endpoint endpoint, Request request) throws IOException, InterruptedException {
        URI url = URI.create(endpoint + request.target());
        options.listener().sending(request.method().name(), url, request.body().map(Request.Body::text));
        long began = System.nanoTime();
        try {
            HttpResponse<BodyStream> response = await(addressed(endpoint, url, request));
            tell(request, url, began, OptionalInt.of(response.statusCode()), null);
            return response;
        } catch (IOException e) {
            String problem = Optional.ofNullable(e.getMessage()).orElse("no response");
            tell(request, url, began, OptionalInt.empty(), problem);
            throw e;
        } catch (InterruptedException e) {
            tell(request, url, began, OptionalInt.empty(), "cancelled");
            throw e;
        }
    }

    private void tell(Request request, URI url, long beganNanos, OptionalInt status, @Nullable String problem) {
        options.listener()
                .ended(new Exchange(
                        request.method().name(),
                        url,
                        request.body().map(Request.Body::text),
                        Duration.ofNanos(System.nanoTime() - beganNanos),
                        status,
                        Optional.ofNullable(problem)));
    }

    private HttpResponse<BodyStream> await(HttpRequest request) throws IOException, InterruptedException {
        CompletableFuture<HttpResponse<BodyStream>> answer = begin(request);
        try {
            HttpResponse<BodyStream> response =
                    answer.get(limits.answerTimeout().toNanos(), TimeUnit.NANOSECONDS);
            Optional<String> failure = proxy.flatMap(own -> own.failure(response));
            if (failure.isPresent()) {
                response.body().close();
                throw new NotSentException(failure.get(), new ConnectException(failure.get()));
            }
            return response;
        } catch (InterruptedException e) {
            abandon(answer);
            throw e;
        } catch (TimeoutException e) {
            abandon(answer);
            throw new NoAnswerException(
                    "no response within " + limits.answerTimeout().toMillis() + " ms", e);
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
            throw new IOException(FailureText.of(cause) + refusalOverTls(request, cause), cause);
        }
    }

    /**
     * In TLS 1.3 a server refuses a client's certificate after the handshake, when the request is on its way already;
     * its alert may be lost with the connection (RFC 8446 section 4.4.2.4 lets it abort), so what is left is a guess.
     */
    private static String refusalOverTls(HttpRequest request, Throwable cause) {
        return "https".equals(request.uri().getScheme()) && FailureText.isCut(cause)
                ? "; the server may require a valid client certificate"
                : "";
    }

    private CompletableFuture<HttpResponse<BodyStream>> begin(HttpRequest request) throws NotSentException {
        try {
            return http.sendAsync(request, _ -> new BodyStream(limits.idleTimeout()));
        } catch (RejectedExecutionException e) {
            throw new NotSentException("the client is closed", e);
        }
    }

    /** The same endpoint, by its address where its name has an underscore: clients in Java know no such names. */
    public static Endpoint reachable(Endpoint endpoint, ClientOptions options) throws NotSentException {
        if (endpoint.uri().getHost() != null) {
            return endpoint;
        }
        if (options.tunnel().isPresent()) {
            String reason = "a host name with an underscore cannot be used through a tunnel; use its IP address";
            throw new NotSentException(reason, new ConnectException(reason));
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

    /** Ends what is under way. */
    @Override
    public void close() {
        http.shutdownNow();
        executor.shutdownNow();
        proxy.ifPresent(TunnelProxy::close);
    }

    private static void abandon(CompletableFuture<HttpResponse<BodyStream>> answer) {
        if (!answer.cancel(true) && !answer.isCompletedExceptionally()) {
            answer.join().body().close();
        }
    }

    private HttpRequest addressed(Endpoint endpoint, URI url, Request request) throws NotSentException {
        HttpRequest.Builder builder = HttpRequest.newBuilder()
                .method(
                        request.method().name(),
                        request.body()
                                .map(Request.Body::text)
                                .map(HttpRequest.BodyPublishers::ofString)
                                .orElse(HttpRequest.BodyPublishers.noBody()));
        if (url.getHost() == null) {
            builder.uri(URI.create(reachable(endpoint, options) + request.target()))
                    .header(HOST, endpoint.authority());
        } else {
            builder.uri(url);
        }
        if (proxy.isPresent()) {
            proxy.get().prepare(endpoint);
        }
        request.body().ifPresent(b -> builder.header("Content-Type", b.contentType()));
        authorization.ifPresent(value -> builder.header("Authorization", value));
        return builder.build();
    }
}
