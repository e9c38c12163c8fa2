package io.e3fx.node.api.http.connection;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Request;

/** Decides on which connections a member can be administered. */
public final class AdminReach {
    private static final InetAddress HOME = InetAddress.ofLiteral("127.0.0.1");

    private AdminReach() {}

    /** Returns whether the request may use the admin API and the admin token. */
    public static boolean includes(Request request) {
        ConnectionMetaData client = request.getConnectionMetaData();
        if (!(client.getConnector() instanceof Policy connector) || !connector.isOfLocalCluster()) {
            return true;
        }
        // Check the connection, because a wildcard listener serves both this machine and others.
        return client.getLocalSocketAddress() instanceof InetSocketAddress local
                && HOME.equals(local.getAddress())
                && client.getRemoteSocketAddress() instanceof InetSocketAddress remote
                && remote.getAddress().isLoopbackAddress();
    }

    /** Implemented by the connectors that may limit administration. */
    public interface Policy {
        /** Whether only this machine may administer the member, at 127.0.0.1. */
        boolean isOfLocalCluster();
    }
}
