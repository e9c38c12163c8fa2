package io.e3fx.node.api.http.server;

import io.e3fx.node.api.http.RpcLimits;
import io.e3fx.node.api.http.connection.ClientEndPoint;
import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.HostPort;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens on a Unix domain socket. This class replaces Jetty's Unix socket connector, which cannot create the
 * {@link ClientEndPoint} that each client connection needs.
 */
final class UnixConnector extends ClientConnector {
    private static final Logger LOG = LoggerFactory.getLogger(UnixConnector.class);

    private final UnixDomainSocketAddress socket;
    private volatile @Nullable ServerSocketChannel channel;

    UnixConnector(
            Server server, ApiSettings.Listener listener, HttpConfiguration configuration, Optional<RpcLimits> http2) {
        super(server, listener, withHostName(configuration), http2);
        socket = (UnixDomainSocketAddress) listener.address();
    }

    /**
     * Sets a default host name. For a request without a host, such as the HTTP/2 preface, Jetty would otherwise try to
     * parse the socket path as a host, and fail.
     */
    private static HttpConfiguration withHostName(HttpConfiguration configuration) {
        HttpConfiguration named = new HttpConfiguration(configuration);
        named.setServerAuthority(new HostPort("localhost"));
        return named;
    }

    @Override
    public void open() throws IOException {
        if (isOpen()) {
            return;
        }
        deleteIfStale();
        ServerSocketChannel opened = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel = opened.bind(socket, ACCEPT_BACKLOG);
        } catch (IOException e) {
            opened.close();
            throw e;
        }
    }

    /**
     * Deletes a socket file left by a killed process. Never deletes another kind of file or a socket that is in use.
     */
    private void deleteIfStale() throws IOException {
        if (!Files.exists(socket.getPath())
                || !Files.readAttributes(socket.getPath(), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                        .isOther()) {
            return;
        }
        try {
            SocketChannel.open(socket).close();
        } catch (ConnectException _) {
            Files.delete(socket.getPath());
        }
    }

    @Override
    public boolean isOpen() {
        return channel != null;
    }

    @Override
    public void accept(int acceptor) throws IOException {
        ServerSocketChannel listening = channel;
        if (listening == null) {
            throw new ClosedChannelException();
        }
        SocketChannel client = listening.accept();
        client.configureBlocking(false);
        getSelectorManager().accept(client);
    }

    @Override
    public void close() {
        ServerSocketChannel listening = channel;
        channel = null;
        if (listening != null) {
            try {
                listening.close();
                Files.deleteIfExists(socket.getPath());
            } catch (IOException e) {
                LOG.warn("cannot remove the socket {}: {}", socket, e.toString());
            }
        }
    }

    @Override
    String boundTo() {
        return "socket=" + socket;
    }

    @Override
    String addressText() {
        return "unix " + socket;
    }
}
