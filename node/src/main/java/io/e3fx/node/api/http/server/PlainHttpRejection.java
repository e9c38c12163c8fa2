package io.e3fx.node.api.http.server;

import io.e3fx.node.api.http.connection.TlsConnection;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.util.Callback;

/** Sends an error message to a client that uses plain HTTP on a TLS port, whereas etcd just closes the connection. */
final class PlainHttpRejection extends DetectorConnectionFactory {
    private static final byte[] RESPONSE = """
            HTTP/1.1 400 Bad Request\r
            Content-Type: text/plain; charset=utf-8\r
            Content-Length: 48\r
            Connection: close\r
            \r
            Client sent an HTTP request to an HTTPS server.
            """.getBytes(StandardCharsets.US_ASCII);

    PlainHttpRejection(TlsConnection.Factory tls) {
        super(tls);
    }

    @Override
    protected void nextProtocol(Connector connector, EndPoint endPoint, ByteBuffer ignored) {
        endPoint.write(Callback.from(endPoint::close), ByteBuffer.wrap(RESPONSE));
    }
}
