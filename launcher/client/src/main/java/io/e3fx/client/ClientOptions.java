package io.e3fx.client;

import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Environment;
import io.e3fx.client.transport.RequestBudget;
import io.e3fx.client.transport.RequestListener;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.transport.Tunnel;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The options of a client. Immutable.
 *
 * @param credentials absent for a guest
 * @param tls the trusted CAs and client certificate for https ({@link TlsFiles#context()}); absent for Java's default
 *     trust store and no client certificate
 * @param certificateUser the common name of the client certificate, which the v3 API uses as the user if there are no
 *     credentials; a renewal may change it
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
        Supplier<Optional<String>> certificateUser,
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
                Optional::empty,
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
        return copy(next -> next.limits = other);
    }

    public ClientOptions withCredentials(Credentials user) {
        return copy(next -> next.credentials = Optional.of(user));
    }

    public ClientOptions withTls(SSLContext context) {
        return copy(next -> next.tls = Optional.of(context));
    }

    public ClientOptions withCertificateUser(Supplier<Optional<String>> name) {
        return copy(next -> next.certificateUser = name);
    }

    public ClientOptions withListener(RequestListener other) {
        return copy(next -> next.listener = other);
    }

    public ClientOptions withCluster(ClusterIdentity identity) {
        return copy(next -> {
            next.cluster = Optional.of(identity);
            next.passwordGuard = identity.passwordGuard();
        });
    }

    public ClientOptions withPasswordGuard(PasswordGuard other) {
        return copy(next -> next.passwordGuard = other);
    }

    public ClientOptions withWriteRule(WriteRule rule) {
        return copy(next -> next.writeRule = rule);
    }

    public ClientOptions withTunnel(Optional<Tunnel> other) {
        return copy(next -> next.tunnel = other);
    }

    /** Returns a copy with a new budget, which uses the environment's clock. */
    public ClientOptions withEnvironment(Environment other) {
        return copy(next -> {
            next.environment = other;
            next.budget = new RequestBudget(other.scheduler());
        });
    }

    public ClientOptions withHeaders(Map<String, String> other) {
        return copy(next -> next.headers = Map.copyOf(other));
    }

    public Scheduler scheduler() {
        return environment.scheduler();
    }

    public ClientOptions withSeparator(char other) {
        return copy(next -> next.separator = other);
    }

    /**
     * Returns a copy that sends the user agent of our etcdctl. This makes the requests subject to injected client
     * faults, from which the default user agent is exempt.
     */
    public ClientOptions asEtcdctl() {
        return copy(next -> next.userAgent = "e3fx-etcdctl");
    }

    private ClientOptions copy(Consumer<Copy> change) {
        Copy next = new Copy();
        change.accept(next);
        return new ClientOptions(
                next.limits,
                next.credentials,
                next.tls,
                next.certificateUser,
                next.listener,
                next.cluster,
                next.writeRule,
                next.separator,
                next.tunnel,
                next.environment,
                next.userAgent,
                next.headers,
                next.passwordGuard,
                next.budget);
    }

    /** The components of a copy, which start as those of these options. */
    private final class Copy {
        ClientLimits limits = ClientOptions.this.limits;
        Optional<Credentials> credentials = ClientOptions.this.credentials;
        Optional<SSLContext> tls = ClientOptions.this.tls;
        Supplier<Optional<String>> certificateUser = ClientOptions.this.certificateUser;
        RequestListener listener = ClientOptions.this.listener;
        Optional<ClusterIdentity> cluster = ClientOptions.this.cluster;
        WriteRule writeRule = ClientOptions.this.writeRule;
        char separator = ClientOptions.this.separator;
        Optional<Tunnel> tunnel = ClientOptions.this.tunnel;
        Environment environment = ClientOptions.this.environment;
        String userAgent = ClientOptions.this.userAgent;
        Map<String, String> headers = ClientOptions.this.headers;
        PasswordGuard passwordGuard = ClientOptions.this.passwordGuard;
        RequestBudget budget = ClientOptions.this.budget;
    }
}
