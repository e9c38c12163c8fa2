package io.e3fx.node.api.http.connection;

import java.util.Optional;
import org.eclipse.jetty.http.HttpGenerator;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.internal.HttpConnection;

/**
 * An HTTP/1.1 connection that uses a {@link ChunkGenerator}. It differs from Jetty's connection in two more ways.
 *
 * <p>It does not interpret the request target. Jetty would parse it as a file path and reject some targets that etcd
 * serves or redirects, such as {@code /..} (recorded case path-dots) and {@code /..;x}. Jetty is given {@code /?TARGET}
 * instead, and {@code RequestTarget} parses the target.
 *
 * <p>Only one thread reads at a time. After a malformed request, Jetty (12.1.14) may start a second reader before the
 * first has returned. Both then release the buffer to the pool, so two connections end up sharing it, and clients
 * receive errors and parts of each other's responses.
 */
public final class ClientConnection extends HttpConnection {
    private static final String TARGET_PREFIX = "/?";
    private static final String NO_TARGET = "none:1";

    private final Object readLock = new Object();

    private ClientConnection(HttpConfiguration configuration, Connector connector, EndPoint endPoint) {
        super(configuration, connector, endPoint);
    }

    /**
     * Returns the raw request target. It includes any {@code #} and the text after it, as in etcd (recorded case
     * path-fragment).
     */
    public static String target(Request request) {
        HttpURI wrapped = request.getHttpURI();
        if (request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2) {
            return wrapped.getPathQuery();
        }
        String query = wrapped.getQuery() == null ? "" : wrapped.getQuery();
        if (wrapped.getFragment() != null) {
            return query + "#" + wrapped.getFragment();
        }
        return query.isEmpty() ? "/" : query; // The query is empty for a CONNECT request.
    }

    /** The generator that writes the response; empty over HTTP/2. */
    public static Optional<ChunkGenerator> chunks(Request request) {
        return request.getConnectionMetaData().getConnection() instanceof ClientConnection connection
                ? Optional.of((ChunkGenerator) connection.getGenerator())
                : Optional.empty();
    }

    @Override
    protected HttpGenerator newHttpGenerator() {
        return new ChunkGenerator();
    }

    /**
     * Lets only one thread read at a time. The lock is held only briefly, because no code under it waits for another
     * request.
     */
    @Override
    public void onFillable() {
        synchronized (readLock) {
            super.onFillable();
        }
    }

    /**
     * Wraps the request target as {@code /?TARGET}, so that Jetty does not parse it as a path.
     *
     * <p>There are two exceptions. The HTTP/2 preface (method PRI) is left unchanged. A CONNECT request, which is never
     * served, gets a dummy {@code host:port}, because Jetty logs CONNECT targets of any other form.
     */
    @Override
    protected HttpStreamOverHTTP1 newHttpStream(String method, String uri, HttpVersion version) {
        if (HttpMethod.PRI.is(method)) {
            return super.newHttpStream(method, uri, version);
        }
        String wrapped = HttpMethod.CONNECT.is(method) ? NO_TARGET : TARGET_PREFIX + uri;
        return super.newHttpStream(method, wrapped, version);
    }

    public static final class Factory extends HttpConnectionFactory {
        public Factory(HttpConfiguration configuration) {
            super(configuration);
        }

        @Override
        public Connection newConnection(Connector connector, EndPoint endPoint) {
            var connection = new ClientConnection(getHttpConfiguration(), connector, endPoint);
            connection.setTransferEncodingChunkMaxLength(getTransferEncodingChunkMaxLength());
            return configure(connection, connector, endPoint);
        }
    }
}
