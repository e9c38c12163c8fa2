package io.e3fx.node.api.http;

import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.tls.ServerTls;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The listeners for clients, and the origins and host names that may use them. Immutable.
 *
 * @param listeners where clients are served
 * @param advertisedClientUrls the URLs that members tell clients; their hosts are known names on loopback
 * @param access the allowed origins and host names
 */
public record ApiSettings(List<Listener> listeners, List<MemberUrl> advertisedClientUrls, Access access) {

    /** Keeps copies of the lists. */
    public ApiSettings {
        listeners = List.copyOf(listeners);
        advertisedClientUrls = List.copyOf(advertisedClientUrls);
    }

    /**
     * A listener for clients.
     *
     * @param address an IP address, where port 0 takes a free one, or the path of a Unix domain socket
     * @param tls how it speaks TLS; plain HTTP when empty
     * @param protocols whether it serves gRPC
     */
    public record Listener(SocketAddress address, Optional<ServerTls> tls, Protocols protocols) {
        /** A listener for all protocols. */
        public Listener(SocketAddress address, Optional<ServerTls> tls) {
            this(address, tls, Protocols.ALL);
        }
    }

    /** What a listener speaks. */
    public enum Protocols {
        /** HTTP/1.1, and HTTP/2 with gRPC. */
        ALL,
        /** Only HTTP/1.1. */
        HTTP_1
    }

    /**
     * The flags about pages and names.
     *
     * @param corsOrigins {@code --cors}: origins, or {@code *} for any
     * @param hostWhitelist {@code --host-whitelist}: host names, or {@code *} for any
     */
    public record Access(Set<String> corsOrigins, Set<String> hostWhitelist) {
        /** etcd's defaults. */
        public static final Access DEFAULT = new Access(Set.of("*"), Set.of("*"));

        /** Keeps copies. */
        public Access {
            corsOrigins = Set.copyOf(corsOrigins);
            hostWhitelist = Set.copyOf(hostWhitelist);
        }
    }
}
