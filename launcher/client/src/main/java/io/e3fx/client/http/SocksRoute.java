package io.e3fx.client.http;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.client.transport.Tunnel;
import io.e3fx.client.transport.TunnelException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.alpn.client.ALPNClientConnectionFactory;
import org.eclipse.jetty.client.Connection;
import org.eclipse.jetty.client.Destination;
import org.eclipse.jetty.client.Origin;
import org.eclipse.jetty.client.Socks5Proxy;
import org.eclipse.jetty.io.ClientConnectionFactory;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.Transport.TCPUnix;
import org.eclipse.jetty.util.Promise;
import org.jspecify.annotations.Nullable;

/**
 * Routes a Jetty client through a {@link Tunnel}. Jetty expects a proxy at a fixed address, but ssh listens at another
 * one after each reconnect. So this proxy has a placeholder, which it replaces for each connection. Thread-safe.
 */
final class SocksRoute extends Socks5Proxy {

    private final Tunnel tunnel;
    private final ClientLimits limits;

    /** Never reset to null, so that no connection can bypass the proxy. */
    private volatile @Nullable SocketAddress socks;

    SocksRoute(Tunnel tunnel, ClientLimits limits) {
        super("tunnel.invalid", 1080);
        this.tunnel = tunnel;
        this.limits = limits;
    }

    /** Jetty calls this for each connection. */
    @Override
    public Origin getOrigin() {
        Origin placeholder = super.getOrigin();
        return switch (socks) {
            case UnixDomainSocketAddress socket ->
                new Origin("http", placeholder.getAddress(), null, null, new TCPUnix(socket.getPath()));
            case InetSocketAddress port -> new Origin("http", port.getHostString(), port.getPort());
            case null, default -> placeholder;
        };
    }

    /** Waits for the tunnel. Call this before each request. */
    void prepare(Endpoint member) throws NotSentException, InterruptedException {
        try {
            tunnel.proxy(member, limits.connectTimeout()).ifPresent(address -> socks = address);
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw new NotSentException(FailureText.of(e), e);
        }
    }

    @Override
    public boolean matches(Origin origin) {
        return socks != null;
    }

    /** Adds what Jetty's SOCKS handshake lacks: the connect timeout, a message for the user, and ALPN afterwards. */
    @Override
    public ClientConnectionFactory newClientConnectionFactory(ClientConnectionFactory protocol) {
        return (endPoint, context) -> {
            Handshake handshake = new Handshake(endPoint, context, protocol);
            context.put(Connection.PROMISE_CONTEXT_KEY, handshake);
            endPoint.setIdleTimeout(limits.connectTimeout().toMillis());
            return super.newClientConnectionFactory(handshake).newConnection(endPoint, context);
        };
    }

    /** The opening of one connection. Jetty calls it as a factory once the proxy has reached the member. */
    private final class Handshake implements Promise<Connection>, ClientConnectionFactory {
        private final EndPoint socket;
        private final Promise<Connection> opened;
        private final ClientConnectionFactory protocol;
        private volatile boolean hasReachedMember;

        @SuppressWarnings("unchecked")
        Handshake(EndPoint socket, Map<String, Object> context, ClientConnectionFactory protocol) {
            this.socket = socket;
            this.opened = (Promise<Connection>) Objects.requireNonNull(context.get(Connection.PROMISE_CONTEXT_KEY));
            this.protocol = protocol;
        }

        @Override
        public org.eclipse.jetty.io.Connection newConnection(EndPoint endPoint, Map<String, Object> context)
                throws IOException {
            hasReachedMember = true;
            socket.setIdleTimeout(limits.idleTimeout().toMillis());
            Destination destination = (Destination) Objects.requireNonNull(context.get(Destination.CONTEXT_KEY));
            if (!destination.isSecure()) {
                return protocol.newConnection(endPoint, context);
            }
            List<String> offered = destination.getOrigin().getProtocol().getProtocols();
            return new ALPNClientConnectionFactory(destination.getHttpClient().getExecutor(), protocol, offered)
                    .newConnection(endPoint, context);
        }

        @Override
        public void succeeded(Connection connection) {
            opened.succeeded(connection);
        }

        @Override
        public void failed(Throwable failure) {
            // If the member is unreachable, ssh closes the connection instead of sending a SOCKS error.
            boolean isUnreachable = !hasReachedMember && !(failure instanceof TimeoutException);
            opened.failed(isUnreachable ? new TunnelException(tunnel.unreachableText()).initCause(failure) : failure);
        }
    }
}
