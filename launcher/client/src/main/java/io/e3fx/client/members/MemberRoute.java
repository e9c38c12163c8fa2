package io.e3fx.client.members;

import java.net.URI;
import java.util.List;

/**
 * How the app reaches a member, or why it cannot. Immutable.
 *
 * @param advertised the member's client URLs, for display only: they may lead to another server
 * @param report the member's state according to its peers, while it does not respond to the app
 */
public record MemberRoute(Kind kind, List<URI> advertised, List<URI> peerUrls, Report report) {

    public MemberRoute {
        advertised = List.copyOf(advertised);
        peerUrls = List.copyOf(peerUrls);
    }

    /** Which addresses are used for a member. */
    public enum Kind {
        /** The member is reached at its advertised URLs, or at the addresses that they are mapped to. */
        ADVERTISED,
        /**
         * The member is reached only at an address that the user entered. The member does not advertise that address.
         */
        ENTERED,
        /**
         * The member is not contacted. When used on this computer, its advertised URLs (loopback URLs, for example) may
         * lead to another server.
         */
        AMBIGUOUS,
        /** No address is usable: the member advertises only Unix sockets, or only http URLs on a TLS connection. */
        UNSUPPORTED,
        /** The member is reached through a load balancer, on connections on which it has identified itself. */
        BALANCED,
        /** The member is seen only through a proxy that selects a member for each request. */
        PROXIED;

        /** Whether the member's address also leads to other members. */
        public boolean isShared() {
            return this == BALANCED || this == PROXIED;
        }
    }

    /** The state of a member according to its peers. */
    public enum Report {
        LEADER,
        CONNECTED,
        DISCONNECTED,
        /** The member is down, and a server of another cluster responds at its address. */
        REPLACED,
        NONE;

        /** Whether the member is known to be running. */
        public boolean isRunning() {
            return this == LEADER || this == CONNECTED;
        }
    }
}
