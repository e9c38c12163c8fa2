package io.e3fx.node.api.http.server;

import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.tls.ServerTls;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The client listeners, and the origins and host names that may use them. Immutable.
 *
 * @param advertisedClientUrls the URLs advertised to clients; loopback listeners accept requests for the host names in
 *     these URLs
 */
public record ApiSettings(List<Listener> listeners, List<MemberUrl> advertisedClientUrls, Access access) {

    public ApiSettings {
        listeners = List.copyOf(listeners);
        advertisedClientUrls = List.copyOf(advertisedClientUrls);
    }

    /**
     * A listener for clients.
     *
     * @param address an IP address (port 0 selects a free port) or the path of a Unix domain socket
     * @param tls empty for plain HTTP
     * @param protocols determines whether gRPC is served
     * @param isOfLocalCluster whether the listener checks host names as on loopback, and serves the admin API only at 127.0.0.1
     */
    public record Listener(
            SocketAddress address, Optional<ServerTls> tls, Protocols protocols, boolean isOfLocalCluster) {}

    public enum Protocols {
        /** HTTP/1.1, and HTTP/2 with gRPC. */
        ALL,
        /** Only HTTP/1.1. */
        HTTP_1
    }

    /**
     * The allowed origins and host names.
     *
     * @param corsOrigins {@code --cors}: origins, or {@code *} for any
     * @param hostWhitelist {@code --host-whitelist}: host names, or {@code *} for any
     */
    public record Access(Set<String> corsOrigins, Set<String> hostWhitelist) {
        /** etcd's defaults. */
        public static final Access DEFAULT = new Access(Set.of("*"), Set.of("*"));

        public Access {
            corsOrigins = Set.copyOf(corsOrigins);
            hostWhitelist = Set.copyOf(hostWhitelist);
        }
    }
}
