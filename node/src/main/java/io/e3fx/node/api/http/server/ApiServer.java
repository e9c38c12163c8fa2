package io.e3fx.node.api.http.server;

import io.e3fx.node.api.http.Api;
import io.e3fx.node.api.http.ApiLimits;
import io.e3fx.node.api.http.Resources;
import io.e3fx.node.api.http.RpcLimits;
import io.e3fx.node.api.http.gateway.Gateway;
import io.e3fx.node.api.http.grpc.GrpcHandler;
import io.e3fx.node.api.http.rpc.Rpcs;
import io.e3fx.node.faults.ClientFaults;
import io.e3fx.node.stats.Metrics;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves clients over HTTP. A single thread must start and close the server, and may do each only once. */
public final class ApiServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ApiServer.class);

    /**
     * Each listener needs one Jetty acceptor thread and its selector threads. The selectors also parse requests and
     * respond to small ones.
     */
    private static final int THREADS_PER_LISTENER = 1 + ClientConnector.SELECTORS;

    /** The pool threads in addition to those of the listeners. They run dispatched tasks and encode large responses. */
    private static final int OTHER_THREADS = 8;

    private final Server server;
    private final List<ClientConnector> connectors = new ArrayList<>();

    /**
     * Creates the server without binding any address.
     *
     * @param apis the HTTP APIs, in the order in which they are matched against a path
     * @param methods the methods served over gRPC and the gateway
     */
    public ApiServer(ApiSettings settings, ApiLimits limits, Metrics metrics, List<Api> apis, Rpcs methods) {
        this(settings, limits, metrics, apis, methods, Optional.empty());
    }

    /** Creates a server that applies the given injected faults to client requests. */
    public ApiServer(
            ApiSettings settings,
            ApiLimits limits,
            Metrics metrics,
            List<Api> apis,
            Rpcs methods,
            Optional<ClientFaults> faults) {
        int listeners = settings.listeners().size();
        QueuedThreadPool pool = new QueuedThreadPool(THREADS_PER_LISTENER * listeners + OTHER_THREADS);
        pool.setName("http");
        // No handler blocks, so handle each request on the thread that read it, without Jetty's default handoff.
        pool.setReservedThreads(0);
        server = new Server(pool);
        server.setDynamic(false);
        Resources resources = Resources.on(pool, limits, faults);
        List<Api> all = new ArrayList<>(apis);
        Rpcs counted = methods.counted(metrics.calls());
        all.add(new Gateway(counted, limits.rpc()));
        server.setHandler(new Handler.Sequence(
                new GrpcHandler(counted, limits.rpc(), resources),
                new RequestRouter(settings, limits, metrics.http(), resources, all)));
        server.setErrorHandler(new JettyErrors());
        HttpConfiguration configuration = configuration(limits);
        for (ApiSettings.Listener listener : settings.listeners()) {
            // Enable HTTP/2 only on listeners that serve gRPC.
            boolean servesGrpc = !methods.isEmpty() && listener.protocols() == ApiSettings.Protocols.ALL;
            Optional<RpcLimits> http2 = servesGrpc ? Optional.of(limits.rpc()) : Optional.empty();
            ClientConnector connector = listener.address() instanceof UnixDomainSocketAddress
                    ? new UnixConnector(server, listener, configuration, http2)
                    : new ClientConnector(server, listener, configuration, http2);
            connector.setIdleTimeout(limits.idleTimeout().toMillis());
            connectors.add(connector);
            server.addConnector(connector);
        }
    }

    static HttpConfiguration configuration(ApiLimits limits) {
        HttpConfiguration configuration = new HttpConfiguration();
        configuration.setSendServerVersion(false);
        configuration.setRequestHeaderSize(limits.head().bytes());
        // Jetty's header cache takes 100 kB per connection, which is too much with many watchers.
        configuration.setHeaderCacheSize(0);
        // Keys may contain any bytes, so accept every request target; RequestTarget parses it.
        configuration.setUriCompliance(UriCompliance.UNSAFE);
        // Let a CONNECT request reach RequestRouter even if its target does not match the Host header.
        configuration.setHttpCompliance(
                HttpCompliance.RFC9110.with("ANY_AUTHORITY", HttpCompliance.Violation.MISMATCHED_AUTHORITY));
        // Stop Jetty from normalizing the case of well-known header values (recorded case members-post-type).
        configuration.setHeaderCacheCaseSensitive(true);
        return configuration;
    }

    /**
     * Starts serving.
     *
     * @throws IOException if an address cannot be bound; the one-line message matches etcd's, such as {@code listen tcp
     *     127.0.0.1:2379: bind: address already in use}
     */
    public void start() throws IOException {
        start("clients");
    }

    /**
     * Like {@link #start()}.
     *
     * @param purpose describes the listeners in the log
     */
    public void start(String purpose) throws IOException {
        try {
            for (ClientConnector connector : connectors) {
                connector.listen();
            }
            server.start();
        } catch (IOException e) {
            close();
            throw e;
        } catch (Exception e) {
            close();
            throw new IOException("the HTTP server did not start: " + e.getMessage(), e);
        }
        for (ClientConnector connector : connectors) {
            LOG.info("serving {} {} tls={}", purpose, connector.boundTo(), connector.isSecure());
        }
    }

    /** Returns the bound ports, in listener order. */
    public List<Integer> ports() {
        return connectors.stream().map(ClientConnector::getLocalPort).toList();
    }

    List<ClientConnector> connectors() {
        return List.copyOf(connectors);
    }

    /** Closes all connections, including those with watches. */
    @Override
    public void close() {
        connectors.forEach(ClientConnector::close);
        try {
            server.stop();
        } catch (Exception e) {
            LOG.warn("the HTTP server did not stop cleanly", e);
        }
    }
}
