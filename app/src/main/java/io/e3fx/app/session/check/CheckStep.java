package io.e3fx.app.session.check;

/** The steps of a connection check, in order. */
public enum CheckStep {
    /** The SSH host accepts the login, or the tunnel command opens its port. Skipped for a direct connection. */
    SSH,
    /** The host name resolves. Skipped with SSH, where the SSH host resolves it. */
    DNS,
    /** The port accepts connections. */
    TCP,
    /** The TLS handshake succeeds. Skipped for http. */
    TLS,
    /** The server is etcd. */
    VERSION,
    /** The server provides the v2 or v3 key API. */
    KEYS,
    /** The cluster lets this user read. */
    AUTH,
    /** The members respond at their advertised URLs. */
    MEMBERS
}
