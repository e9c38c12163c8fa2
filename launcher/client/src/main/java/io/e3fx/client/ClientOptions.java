package io.e3fx.client;

import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Environment;
import io.e3fx.client.transport.RequestBudget;
import io.e3fx.client.transport.RequestListener;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.transport.Tunnel;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The options of a client. Immutable.
 *
 * @param credentials absent for a guest
 * @param tls the trusted CAs and client certificate for https ({@link TlsFiles#context()}); absent for Java's default
 *     trust store and no client certificate
 * @param certificateUser the common name of the client certificate, which the v3 API uses as the user if there are no
 *     credentials
 * @param listener notified when each request starts and ends
 * @param cluster the only cluster whose responses are accepted; absent to accept any
 * @param writeRule decides whether writes are allowed
 * @param separator the path separator for v3 keys
 * @param tunnel carries all connections; absent for direct connections
 * @param userAgent the User-Agent header; e3fx members inject no client faults into requests with the default value
 * @param headers added to every request, as HTTP headers or gRPC metadata
 * @param passwordGuard decides which cluster gets the password, also if responses of any cluster are accepted
 * @param budget shared by all clients that are opened with these options or with copies of them
 */
public record ClientOptions(
        ClientLimits limits,
        Optional<Credentials> credentials,
        Optional<SSLContext> tls,
        Optional<String> certificateUser,
        RequestListener listener,
        Optional<ClusterIdentity> cluster,
        WriteRule writeRule,
        char separator,
        Optional<Tunnel> tunnel,
        Environment environment,
        String userAgent,
        Map<String, String> headers,
        PasswordGuard passwordGuard,
        RequestBudget budget) {

    /**
     * Returns options with default limits and trust store, no credentials or listener, and a slash as separator. Allows
     * writes and accepts any cluster.
     */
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
                Environment.SYSTEM,
                "e3fx",
                Map.of(),
                PasswordGuard.NONE,
                new RequestBudget(Scheduler.SYSTEM));
    }

    public ClientOptions withLimits(ClientLimits other) {
        return new ClientOptions(
                other,
                credentials,
                tls,
                certificateUser,
                listener,
                cluster,
                writeRule,
                separator,
                tunnel,
                environment,
                userAgent,
                headers,
                passwordGuard,
                budget);
    }

    public ClientOptions withCredentials(Credentials user) {
        return new ClientOptions(
                limits,
                Optional.of(user),
                tls,
                certificateUser,
                listener,
                cluster,
                writeRule,
                separator,
                tunnel,
                environment,
                userAgent,
                headers,
                passwordGuard,
                budget);
    }

    public ClientOptions withTls(SSLContext context) {
        return new ClientOptions(
                limits,
                credentials,
                Optional.of(context),
                certificateUser,
                listener,
                cluster,
                writeRule,
                separator,
                tunnel,
                environment,
                userAgent,
                headers,
                passwordGuard,
                budget);
    }

    public ClientOptions withCertificateUser(Optional<String> name) {
        return new ClientOptions(
                limits,
                credentials,
                tls,
                name,
                listener,
                cluster,
                writeRule,
                separator,
                tunnel,
                environment,
                userAgent,
                headers,
                passwordGuard,
                budget);
    }

    public ClientOptions withListener(RequestListener other) {
        return new ClientOptions(
                limits,
                credentials,
                tls,
                certificateUser,
                other,
                cluster,
                writeRule,
                separator,
                tunnel,
                environment,
                userAgent,
                headers,
                passwordGuard,
                budget);
    }

    public ClientOptions withCluster(ClusterIdentity identity) {
        return new ClientOptions(
                limits,
                credentials,
                tls,
                certificateUser,
                listener,
                Optional.of(identity),
                writeRule,
                separator,
                tunnel,
                environment,
                userAgent,
                headers,
                identity.passwordGuard(),
                budget);
    }

    public ClientOptions withPasswordGuard(PasswordGuard other) {
        return new ClientOptions(
                limits,
                credentials,
                tls,
                certificateUser,
                listener,
                cluster,
                writeRule,
                separator,
                tunnel,
                environment,
                userAgent,
                headers,
                other,
                budget);
    }

    public ClientOptions withWriteRule(WriteRule rule) {
        return new ClientOptions(
                limits,
                credentials,
                tls,
                certificateUser,
                listener,
                cluster,
                rule,
                separator,
                tunnel,
                environment,
                userAgent,
                headers,
                passwordGuard,
                budget);
    }

    public ClientOptions withTunnel(Optional<Tunnel> other) {
        return new ClientOptions(
                limits,
                credentials,
                tls,
                certificateUser,
                listener,
                cluster,
                writeRule,
                separator,
                other,
                environment,
                userAgent,
                headers,
                passwordGuard,
                budget);
    }

    /** Returns a copy with a new budget, which uses the environment's clock. */
    public ClientOptions withEnvironment(Environment other) {
        return new ClientOptions(
                limits,
                credentials,
                tls,
                certificateUser,
                listener,
                cluster,
                writeRule,
                separator,
                tunnel,
                other,
                userAgent,
                headers,
                passwordGuard,
                new RequestBudget(other.scheduler()));
    }

    public ClientOptions withHeaders(Map<String, String> other) {
        return new ClientOptions(
                limits,
                credentials,
                tls,
                certificateUser,
                listener,
                cluster,
                writeRule,
                separator,
                tunnel,
                environment,
                userAgent,
                Map.copyOf(other),
                passwordGuard,
                budget);
    }

    public Scheduler scheduler() {
        return environment.scheduler();
    }

    public ClientOptions withSeparator(char other) {
        return new ClientOptions(
                limits,
                credentials,
                tls,
                certificateUser,
                listener,
                cluster,
                writeRule,
                other,
                tunnel,
                environment,
                userAgent,
                headers,
                passwordGuard,
                budget);
    }

    /**
     * Returns a copy that sends the user agent of our etcdctl. This makes the requests subject to injected client
     * faults, from which the default user agent is exempt.
     */
    public ClientOptions asEtcdctl() {
        return new ClientOptions(
                limits,
                credentials,
                tls,
                certificateUser,
                listener,
                cluster,
                writeRule,
                separator,
                tunnel,
                environment,
                "e3fx-etcdctl",
                headers,
                passwordGuard,
                budget);
    }
}
