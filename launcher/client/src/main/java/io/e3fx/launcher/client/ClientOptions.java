package io.e3fx.launcher.client;

import io.e3fx.launcher.client.tls.TlsFiles;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The options of a client. Immutable.
 *
 * @param limits its bounds
 * @param credentials the user; absent: a guest
 * @param tls the trusted certificates and the client's own, for https ({@link TlsFiles#context()}); absent: those that Java
 *     trusts, and none of its own
 * @param certificateUser the common name of the client certificate, which the v3 API takes as the user without credentials
 * @param listener hears of each request and its end
 * @param cluster the only cluster that may answer; absent: any
 * @param writing whether something may be changed
 * @param separator what separates the names in keys of the v3 API
 * @param tunnel carries all connections; absent: they are direct
 */
public record ClientOptions(
        ClientLimits limits,
        Optional<Credentials> credentials,
        Optional<SSLContext> tls,
        Optional<String> certificateUser,
        RequestListener listener,
        Optional<ClusterIdentity> cluster,
        WriteRule writing,
        char separator,
        Optional<Tunnel> tunnel,
        Environment environment) {

    /** The usual limits, no credentials, Java's own trust, no listener, any cluster, writes allowed, slashes. */
    public static ClientOptions defaults() {
        return new ClientOptions(
                ClientLimits.defaults(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                RequestListener.NONE,
                Optional.empty(),
                WriteRule.ALLOWED,
                '/',
                Optional.empty(),
                Environment.SYSTEM);
    }

    /** The same with other limits. */
    public ClientOptions withLimits(ClientLimits other) {
        return new ClientOptions(
                other, credentials, tls, certificateUser, listener, cluster, writing, separator, tunnel, environment);
    }

    /** The same, asking as this user. */
    public ClientOptions withCredentials(Credentials user) {
        return new ClientOptions(
                limits,
                Optional.of(user),
                tls,
                certificateUser,
                listener,
                cluster,
                writing,
                separator,
                tunnel,
                environment);
    }

    /** The same with this TLS. */
    public ClientOptions withTls(SSLContext context) {
        return new ClientOptions(
                limits,
                credentials,
                Optional.of(context),
                certificateUser,
                listener,
                cluster,
                writing,
                separator,
                tunnel,
                environment);
    }

    /** The same with the common name of the client certificate. */
    public ClientOptions withCertificateUser(Optional<String> name) {
        return new ClientOptions(
                limits, credentials, tls, name, listener, cluster, writing, separator, tunnel, environment);
    }

    /** The same with another listener. */
    public ClientOptions withListener(RequestListener other) {
        return new ClientOptions(
                limits, credentials, tls, certificateUser, other, cluster, writing, separator, tunnel, environment);
    }

    /** The same for a connection to one cluster. */
    public ClientOptions withCluster(ClusterIdentity identity) {
        return new ClientOptions(
                limits,
                credentials,
                tls,
                certificateUser,
                listener,
                Optional.of(identity),
                writing,
                separator,
                tunnel,
                environment);
    }

    /** The same for a connection over which this rule decides what may be written. */
    public ClientOptions withWriting(WriteRule rule) {
        return new ClientOptions(
                limits, credentials, tls, certificateUser, listener, cluster, rule, separator, tunnel, environment);
    }

    /** The same through this tunnel, or directly. */
    public ClientOptions withTunnel(Optional<Tunnel> other) {
        return new ClientOptions(
                limits, credentials, tls, certificateUser, listener, cluster, writing, separator, other, environment);
    }

    public ClientOptions in(Environment other) {
        return new ClientOptions(
                limits, credentials, tls, certificateUser, listener, cluster, writing, separator, tunnel, other);
    }

    public Scheduler scheduler() {
        return environment.scheduler();
    }

    /** The same with another separator of names. */
    public ClientOptions withSeparator(char other) {
        return new ClientOptions(
                limits, credentials, tls, certificateUser, listener, cluster, writing, other, tunnel, environment);
    }
}
