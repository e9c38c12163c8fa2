package io.e3fx.launcher.cluster.spec;

/**
 * How a local cluster is protected. Immutable.
 *
 * @param tls whether clients and peers use TLS, and must present a certificate of the cluster's CA
 * @param auth whether the cluster has a root user with a generated password, and rejects guests
 */
public record Security(boolean tls, boolean auth) {
    public static final Security NONE = new Security(false, false);

    public Security plus(Security other) {
        return new Security(tls || other.tls, auth || other.auth);
    }

    String scheme() {
        return tls ? "https" : "http";
    }
}
