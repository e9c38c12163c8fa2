package io.e3fx.node.api.http.connection;

import io.e3fx.node.tls.CommonName;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.eclipse.jetty.io.EndPoint.SslSessionData;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Request;

/** Reads the client certificate that was verified in the TLS handshake. */
public final class ClientCertificate {
    private ClientCertificate() {}

    /**
     * Returns the common name of the client's certificate, if {@code --client-cert-auth} is set. Unlike etcd, this
     * never uses the common name of a CA certificate in the chain.
     */
    public static Optional<String> userName(Request request) {
        ConnectionMetaData client = request.getConnectionMetaData();
        if (!(client.getConnector() instanceof Policy connector) || !connector.authenticatesUsers()) {
            return Optional.empty();
        }
        SslSessionData session = client.getConnection().getEndPoint().getSslSessionData();
        X509Certificate[] chain = session == null ? null : session.peerCertificates();
        return chain == null || chain.length == 0 ? Optional.empty() : CommonName.of(chain[0]);
    }

    /** Implemented by the connectors that accept client certificates. */
    public interface Policy {
        /** Whether the common name in a client's certificate identifies a user. */
        boolean authenticatesUsers();
    }
}
