package io.e3fx.node.api.http.connection;

import io.e3fx.node.tls.ServerTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.NoSuchAlgorithmException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A TLS client connection that can detect a disconnect. Thread-safe. */
public final class TlsConnection extends SslConnection {
    private static final Logger LOG = LoggerFactory.getLogger(TlsConnection.class);

    private TlsConnection(Connector connector, EndPoint endPoint, SSLEngine engine, SslContextFactory engines) {
        super(connector.getByteBufferPool(), connector.getExecutor(), engines, endPoint, engine);
    }

    @Override
    protected SslEndPoint newSslEndPoint() {
        return new Decrypted();
    }

    /** The decrypted side of the connection, which HTTP uses. */
    private final class Decrypted extends SslEndPoint implements DisconnectNotifier {
        private final DisconnectWatch disconnectWatch =
                new DisconnectWatch(this, buffer -> super.fill(buffer), getExecutor());

        @Override
        public void onDisconnect(Runnable action) {
            disconnectWatch.begin(action);
        }

        @Override
        public void stopDetecting() {
            disconnectWatch.end();
        }

        @Override
        public int fill(ByteBuffer buffer) throws IOException {
            return disconnectWatch.fill(buffer);
        }

        @Override
        protected void needsFillInterest() {
            if (!disconnectWatch.wakesReader()) {
                super.needsFillInterest();
            }
        }
    }

    /** Creates TLS connections. Thread-safe. */
    public static final class Factory extends SslConnectionFactory {
        /**
         * Creates the factory.
         *
         * @param next the protocol that runs over TLS
         */
        public Factory(ServerTls tls, String next) {
            super(new Engines(tls), next);
            // Disable Jetty's check that the request's host name matches the certificate, because this server accepts
            // any host name over TLS.
            setEnsureSecureRequestCustomizer(false);
            addBean(new Failures());
        }

        @Override
        protected SslConnection newSslConnection(Connector connector, EndPoint endPoint, SSLEngine engine) {
            return new TlsConnection(connector, endPoint, engine, getSslContextFactory());
        }
    }

    /** Delegates creating and configuring engines to {@link ServerTls}. */
    private static final class Engines extends SslContextFactory.Server {
        private final ServerTls tls;

        Engines(ServerTls tls) {
            this.tls = tls;
            setRenegotiationAllowed(false);
            try {
                setSslContext(SSLContext.getDefault());
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public SSLEngine newSSLEngine() {
            return tls.newEngine();
        }

        @Override
        public SSLEngine newSSLEngine(InetSocketAddress client) {
            return tls.newEngine();
        }
    }

    private static final class Failures implements SslHandshakeListener {
        @Override
        public void handshakeFailed(Event event, Throwable failure) {
            LOG.info(
                    "rejected connection from {} (error \"{}\")",
                    event.getEndPoint().getRemoteSocketAddress(),
                    failure.getMessage());
        }
    }
}
