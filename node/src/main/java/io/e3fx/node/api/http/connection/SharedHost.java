package io.e3fx.node.api.http.connection;

import java.net.InetSocketAddress;
import java.util.Optional;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Request;

/** Finds the host at which a client reaches the members of a shared local cluster, which all run on one machine. */
public final class SharedHost {
    private SharedHost() {}

    /** Returns a name or an IP address, which is not validated; empty unless this is a member of such a cluster. */
    public static Optional<String> of(Request request) {
        ConnectionMetaData client = request.getConnectionMetaData();
        if (!(client.getConnector() instanceof AdminReach.Policy connector) || !connector.isOfLocalCluster()) {
            return Optional.empty();
        }
        // An authority without a port is not where the client has connected: some gRPC clients send a placeholder.
        HttpURI uri = request.getHttpURI();
        if (uri.getPort() > 0) {
            return Optional.ofNullable(uri.getHost());
        }
        return client.getLocalSocketAddress() instanceof InetSocketAddress local
                ? Optional.of(local.getAddress().getHostAddress())
                : Optional.empty();
    }
}
