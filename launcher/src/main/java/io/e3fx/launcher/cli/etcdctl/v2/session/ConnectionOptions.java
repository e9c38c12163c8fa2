package io.e3fx.launcher.cli.etcdctl.v2.session;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cli.etcdctl.ConnectionSettings;
import io.e3fx.launcher.cli.etcdctl.GoTypes;
import io.e3fx.launcher.cli.etcdctl.LocalChecks;
import io.e3fx.launcher.cli.terminal.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The connection options. A missing or empty option falls back to etcdctl's environment variable. */
public final class ConnectionOptions {

    static final String DEFAULT_ENDPOINTS = "http://127.0.0.1:2379,http://127.0.0.1:4001";

    /** An effectively infinite timeout, used for {@code --timeout 0}. */
    private static final Duration NO_TIMEOUT = Duration.ofDays(1);

    private final Map<String, String> environment;
    private final LocalChecks local;

    @Option(
            names = {"-C", "--endpoints", "--endpoint", "--peers"},
            paramLabel = "URL[,URL]",
            description = "Client URLs of the members (default: $ETCDCTL_ENDPOINTS, or " + DEFAULT_ENDPOINTS + ").")
    private @Nullable String endpoints;

    @Option(names = "--no-sync", description = "Use only these endpoints; do not discover the other members first.")
    private boolean noSync;

    @Option(
            names = {"-u", "--username"},
            paramLabel = "NAME[:PASSWORD]",
            description = "User to authenticate as; prompts if the password is omitted (default:"
                    + " $ETCDCTL_USERNAME, or none).")
    private @Nullable String username;

    @Option(
            names = "--cert-file",
            paramLabel = "FILE",
            description = "Client certificate in PEM format (default: $ETCDCTL_CERT_FILE).")
    private @Nullable String certFile;

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "Private key of the client certificate in PEM format (default: $ETCDCTL_KEY_FILE).")
    private @Nullable String keyFile;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "CA certificates in PEM format for verifying the members (default: $ETCDCTL_CA_FILE,"
                    + " or the system's CAs).")
    private @Nullable String caFile;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "2s",
            converter = GoTypes.Time.class,
            description = "Timeout for a member to start responding, such as 500ms or 1m30s; 0 disables it"
                    + " (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ofSeconds(2);

    @Option(
            names = "--total-timeout",
            paramLabel = "TIME",
            defaultValue = "5s",
            converter = GoTypes.Time.class,
            description = "Total timeout for a request across all members, except for watches (default:"
                    + " ${DEFAULT-VALUE}).")
    private Duration totalTimeout = Duration.ofSeconds(5);

    @Option(names = "--debug", description = "Print each request as a curl command to standard error.")
    private boolean debug;

    @Option(
            names = {"-D", "--discovery-srv"},
            paramLabel = "DOMAIN",
            description = "Not supported: specify the members with --endpoints.")
    private @Nullable String discoverySrv;

    // Accepted for compatibility with etcdctl. It has no effect without --discovery-srv.
    @SuppressWarnings("UnusedVariable")
    @Option(names = "--insecure-discovery", hidden = true)
    private boolean insecureDiscovery;

    public ConnectionOptions(Map<String, String> environment, LocalChecks local) {
        this.local = local;
        this.environment = environment;
    }

    boolean noSync() {
        return noSync;
    }

    boolean debug() {
        return debug;
    }

    Duration totalTimeout() {
        return totalTimeout;
    }

    /**
     * Returns the configured or the default endpoints.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    List<Endpoint> endpoints() {
        if (nonBlank(discoverySrv, "ETCDCTL_DISCOVERY_SRV").isPresent()) {
            throw new IllegalArgumentException(
                    "--discovery-srv is not supported: specify the members with --endpoints URL[,URL]");
        }
        return Endpoint.parseList(
                configuredEndpoints().orElse(DEFAULT_ENDPOINTS), tlsFiles().isConfigured());
    }

    /** Returns a hint if no endpoints were specified and the default ones are unreachable. */
    Optional<String> advice(EtcdException e) {
        return configuredEndpoints().isPresent() || !CtlErrors.isConnectionFailure(e)
                ? Optional.empty()
                : Optional.of("No endpoints were specified: use -C URL[,URL] or $ETCDCTL_ENDPOINTS. For a local"
                        + " cluster, 'e3fx up' starts one, and 'e3fx env --api 2' prints its variables.");
    }

    /**
     * Builds the client options, prompting for the password if it was omitted.
     *
     * @throws IOException if a TLS file is unreadable or invalid
     * @throws IllegalArgumentException with a message for the user
     */
    ClientOptions clientOptions(Console console) throws IOException {
        Duration limit = timeout.isPositive() ? timeout : NO_TIMEOUT;
        ClientOptions options = ClientOptions.defaults()
                .asEtcdctl()
                .withLimits(ClientLimits.defaults().withTimeouts(limit, limit));
        options = local.guard(options, endpoints(), endpointsSource());
        TlsFiles files = tlsFiles();
        if (files.isNeededFor(endpoints())) {
            options = options.withTls(ConnectionSettings.tlsContext(
                    files, environment, prompt -> console.readPassword(prompt, console.err())));
        }
        Optional<String> user = nonBlank(username, "ETCDCTL_USERNAME");
        if (user.isPresent()) {
            options = options.withCredentials(credentials(user.get(), "Password: ", console));
        }
        return debug
                ? options.withListener(
                        (method, url, body) -> console.err().println(DebugCurlCommand.of(method, url, body)))
                : options;
    }

    private LocalChecks.Source endpointsSource() {
        if (nonBlank(endpoints).isPresent()) {
            return LocalChecks.Source.OPTION;
        }
        return configuredEndpoints().isPresent() ? LocalChecks.Source.VARIABLE : LocalChecks.Source.DEFAULT;
    }

    private TlsFiles tlsFiles() {
        return new TlsFiles(
                nonBlank(caFile, "ETCDCTL_CA_FILE").map(Path::of),
                nonBlank(certFile, "ETCDCTL_CERT_FILE").map(Path::of),
                nonBlank(keyFile, "ETCDCTL_KEY_FILE").map(Path::of));
    }

    /** Parses {@code NAME[:PASSWORD]}, prompting for the password if it is omitted. */
    public static Credentials credentials(String text, String prompt, Console console) throws IOException {
        int colon = text.indexOf(':');
        return colon < 0
                ? new Credentials(text, console.readPassword(prompt))
                : new Credentials(text.substring(0, colon), text.substring(colon + 1));
    }

    /** Returns the configured endpoints. The option takes precedence over the environment variables. */
    Optional<String> configuredEndpoints() {
        return Stream.of(
                        nonBlank(endpoints),
                        nonBlank(environment.get("ETCDCTL_ENDPOINTS")),
                        nonBlank(environment.get("ETCDCTL_ENDPOINT")),
                        nonBlank(environment.get("ETCDCTL_PEERS")))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<String> nonBlank(@Nullable String option, String variable) {
        return nonBlank(option).or(() -> nonBlank(environment.get(variable)));
    }

    private static Optional<String> nonBlank(@Nullable String text) {
        return Optional.ofNullable(text).filter(t -> !t.isBlank());
    }
}
