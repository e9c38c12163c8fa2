package io.e3fx.node.api.http.server;

import io.e3fx.node.api.http.RpcLimits;
import io.e3fx.node.api.http.connection.AdminReach;
import io.e3fx.node.api.http.connection.ClientCertificate;
import io.e3fx.node.api.http.connection.ClientConnection;
import io.e3fx.node.api.http.connection.ClientEndPoint;
import io.e3fx.node.api.http.connection.TlsConnection;
import io.e3fx.node.tls.ServerTls;
import io.e3fx.os.SystemError;
import io.e3fx.os.SystemError.Step;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens on one client address. */
sealed class ClientConnector extends ServerConnector implements ClientCertificate.Policy, AdminReach.Policy
        permits UnixConnector {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnector.class);

    /** The same accept backlog as etcd's, so that a burst of watchers is not refused. */
    static final int ACCEPT_BACKLOG = 4096;

    /**
     * The number of selector threads: half of the CPUs, because Raft and other local members need the rest. A single
     * selector would limit read throughput.
     */
    static final int SELECTORS = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 2, 4);

    private final SocketAddress address;
    private final Optional<ServerTls> tls;
    private final boolean isOfLocalCluster;

    /**
     * Creates the connector without binding it.
     *
     * @param http2 the HTTP/2 limits; empty to serve only HTTP/1.1
     */
    ClientConnector(
            Server server, ApiSettings.Listener listener, HttpConfiguration configuration, Optional<RpcLimits> http2) {
        super(server, 1, SELECTORS, protocols(listener, configuration, http2));
        this.address = listener.address();
        this.tls = listener.tls();
        this.isOfLocalCluster = listener.isOfLocalCluster();
        if (address instanceof InetSocketAddress inet) {
            setHost(inet.getAddress().getHostAddress());
            setPort(inet.getPort());
        }
        setAcceptQueueSize(ACCEPT_BACKLOG);
        if (http2.isPresent() && http2.get().keepalive().isEnabled()) {
            addEventListener(new KeepalivePings(http2.get().keepalive(), getScheduler()));
        }
        // As in etcd, limit the rate of client pings only on listeners without TLS. With TLS, etcd serves gRPC through
        // Go's HTTP server, which has no such limit.
        if (tls.isEmpty()
                && http2.isPresent()
                && http2.get().keepalive().minTime().isPositive()) {
            addEventListener(new PingEnforcement(http2.get().keepalive().minTime()));
        }
    }

    private static ConnectionFactory[] protocols(
            ApiSettings.Listener listener, HttpConfiguration configuration, Optional<RpcLimits> http2) {
        List<ConnectionFactory> protocols = new ArrayList<>();
        protocols.add(new ClientConnection.Factory(configuration));
        if (listener.tls().isEmpty()) {
            http2.map(limits -> Http2.cleartext(configuration, limits)).ifPresent(protocols::add);
        } else {
            http2.ifPresent(limits -> protocols.addAll(0, Http2.negotiatedByAlpn(configuration, limits)));
            var tls = new TlsConnection.Factory(
                    listener.tls().get(), protocols.getFirst().getProtocol());
            protocols.addAll(0, List.of(new PlainHttpRejection(tls), tls));
        }
        return protocols.toArray(ConnectionFactory[]::new);
    }

    /** Returns whether this listener uses TLS. */
    boolean isSecure() {
        return tls.isPresent();
    }

    @Override
    public boolean authenticatesUsers() {
        return tls.isPresent() && tls.get().authenticatesUsers();
    }

    @Override
    public boolean isOfLocalCluster() {
        return isOfLocalCluster;
    }

    boolean isOnLoopback() {
        return address instanceof InetSocketAddress inet && inet.getAddress().isLoopbackAddress();
    }

    /**
     * Binds the address.
     *
     * @throws IOException with a one-line message that names the address and the reason
     */
    void listen() throws IOException {
        try {
            open();
        } catch (IOException e) {
            Throwable cause = e.getCause() instanceof IOException inner ? inner : e;
            String reason = SystemError.describe(Step.BIND, cause).toLowerCase(Locale.ROOT);
            throw new IOException("listen " + addressText() + ": bind: " + reason, e);
        }
    }

    /** Returns the bound address, for logging. Call only after binding. */
    String boundTo() {
        return "host=" + getHost() + " port=" + getLocalPort();
    }

    /** Returns the address in the form that etcd uses in error messages, such as {@code tcp 127.0.0.1:2379}. */
    String addressText() {
        String host = getHost();
        return "tcp " + (host.contains(":") ? "[" + host + "]" : host) + ":" + getPort();
    }

    /** Enables TCP keep-alive to detect idle clients whose host has become unreachable. */
    @Override
    protected void configure(Socket socket) {
        super.configure(socket);
        try {
            socket.setKeepAlive(true);
        } catch (SocketException e) {
            LOG.debug("cannot enable TCP keep-alive: {}", e.getMessage());
        }
    }

    @Override
    protected SocketChannelEndPoint newEndPoint(SocketChannel channel, ManagedSelector selector, SelectionKey key) {
        var endPoint = new ClientEndPoint(channel, selector, key, getScheduler(), getExecutor());
        endPoint.setIdleTimeout(getIdleTimeout());
        return endPoint;
    }
}
