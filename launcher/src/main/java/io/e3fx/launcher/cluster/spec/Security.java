package io.e3fx.launcher.cluster.spec;

import java.util.Optional;

/**
 * How a local cluster is protected. Immutable.
 *
 * @param auth whether the cluster has auth. Only then is a stored password used, and auth enabled again after a reset
 */
public record Security(Transport transport, boolean auth) {
    public static final Security NONE = new Security(false, false);

    /** How clients connect. With either kind of TLS, peers must present a certificate of the cluster's CA. */
    public enum Transport {
        PLAIN,
        /** TLS without client certificates. It encrypts, but admits every client. */
        SERVER_TLS,
        /** TLS with a client certificate of the cluster's CA. */
        MUTUAL_TLS
    }

    /** Creates the protection that {@code --tls} and {@code --auth} select. */
    public Security(boolean mutualTls, boolean auth) {
        this(mutualTls ? Transport.MUTUAL_TLS : Transport.PLAIN, auth);
    }

    public boolean tls() {
        return transport != Transport.PLAIN;
    }

    public boolean clientCertificates() {
        return transport == Transport.MUTUAL_TLS;
    }

    /** Returns whether a client needs neither a certificate nor a password. */
    public boolean isOpen() {
        return !clientCertificates() && !auth;
    }

    /** Returns this protection with that of {@code other} added. If both use TLS, the kind of {@code other} applies. */
    public Security plus(Security other) {
        return new Security(other.tls() ? other.transport : transport, auth || other.auth);
    }

    /** Returns a TLS option that selects {@code wanted} and that this protection lacks, if there is one. */
    public Optional<String> missingOption(Security wanted) {
        if (wanted.tls() && wanted.transport != transport) {
            return Optional.of(wanted.clientCertificates() ? "--tls" : "--server-tls");
        }
        return Optional.empty();
    }

    String scheme() {
        return tls() ? "https" : "http";
    }
}
