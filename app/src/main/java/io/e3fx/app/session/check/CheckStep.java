package io.e3fx.app.session.check;

/** The steps of a connection check, in order. */
public enum CheckStep {
    /**
     * Checks that the SSH host accepts the login, or that the tunnel command opens its port. Skipped for a direct
     * connection.
     */
    SSH,
    /** Checks that the host name resolves. Skipped for an SSH tunnel, because the SSH host resolves the name. */
    DNS,
    /** Checks that the port accepts connections. */
    TCP,
    /** Checks that the TLS handshake succeeds. Skipped for http. */
    TLS,
    /** Checks that the server is etcd. */
    VERSION,
    /** Checks that the server provides the v2 or v3 key API. */
    KEYS,
    /** Checks that the user has permission to read. */
    AUTH,
    /** Checks that the members respond at their advertised URLs. */
    MEMBERS
}
