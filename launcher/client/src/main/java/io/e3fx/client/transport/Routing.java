package io.e3fx.client.transport;

/** How an address selects the member that serves a request. */
public enum Routing {
    /** Only one member has responded there. */
    ONE_MEMBER,
    /** A load balancer selects a member for each connection. */
    PER_CONNECTION,
    /** A proxy selects a member for each request, so no request can be directed to a given member. */
    PER_REQUEST
}
