package io.e3fx.app.session;

/** The steps from an address to a cluster that can be used, in their order. */
public enum CheckStep {
    /** The SSH host accepts the login; left out for a direct connection. */
    SSH,
    /** The host's name leads to an address; left out with SSH, whose host resolves it. */
    DNS,
    /** Something listens at the port. */
    TCP,
    /** The server proves its identity; left out for http. */
    TLS,
    /** The server is etcd. */
    VERSION,
    /** The server speaks the v2 API. */
    KEYS,
    /** The cluster lets this user read. */
    AUTH,
    /** The members answer at the URLs that they advertise. */
    MEMBERS
}
