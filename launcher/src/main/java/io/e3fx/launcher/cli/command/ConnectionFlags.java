package io.e3fx.launcher.cli.command;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.members.Hosts;
import io.e3fx.client.tls.TlsContext;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Environment;
import io.e3fx.launcher.cli.command.TargetOptions.Target;
import io.e3fx.launcher.cli.etcdctl.ConnectionSettings;
import io.e3fx.launcher.cli.etcdctl.LocalChecks;
import io.e3fx.launcher.cluster.AuthRecord;
import io.e3fx.launcher.cluster.ClusterAddresses;
import io.e3fx.launcher.cluster.ClusterSetup;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.RootLogin;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.launcher.cluster.spec.TimeSpan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * etcdctl's connection options, for the commands that use a local cluster or any other. Each option defaults to its
 * {@code ETCDCTL_*} variable, except {@code --endpoints}: a variable never changes which cluster a command uses.
 */
@Command
public final class ConnectionFlags {
    private static final String ENDPOINTS = "--endpoints";
    private static final String DIAL_TIMEOUT = "--dial-timeout";
    private static final String COMMAND_TIMEOUT = "--command-timeout";

    private final CommandContext context;
    private final Duration defaultTimeout;
    private final ConnectionSettings settings = new ConnectionSettings(this::value);
    private boolean readsVariables = true;
    private CommandSpec command = CommandSpec.create();

    /** The passwords by their prompts, so that each is asked for once. */
    private final Map<String, String> typedPasswords = new HashMap<>();

    private boolean mayPrompt = true;

    /** Creates the options of a command whose requests time out after {@code defaultTimeout}. */
    public ConnectionFlags(CommandContext context, Duration defaultTimeout) {
        this.context = context;
        this.defaultTimeout = defaultTimeout;
    }

    /** Takes no defaults from the variables, for a command whose scripts rely on that. */
    public ConnectionFlags withoutVariables() {
        readsVariables = false;
        return this;
    }

    @Spec
    void defineOptions(CommandSpec own) {
        command = own;
        add("URL[,URL]", "Client URLs of the members to use instead of a local cluster.", ENDPOINTS);
        add(
                "USER[:PASSWORD]",
                "User to authenticate as; prompts if the password is omitted (default: $ETCDCTL_USER).",
                "--user");
        add("PASSWORD", "Password for --user (default: $ETCDCTL_PASSWORD).", "--password");
        add("FILE", "CA certificates in PEM format (default: $ETCDCTL_CACERT, or the system's CAs).", "--cacert");
        add("FILE", "Client certificate in PEM format (default: $ETCDCTL_CERT).", "--cert");
        add("FILE", "Private key of the client certificate in PEM format (default: $ETCDCTL_KEY).", "--key");
        add("NAME", "Name that the members' certificates must have, instead of their hosts.", "--tls-server-name");
        add("", "Do not verify the members' certificates; for testing only.", "--insecure-skip-tls-verify");
        add("", "With =false, use TLS for addresses without a scheme.", "--insecure-transport");
        String dial = TimeSpan.format(ClientLimits.defaults().connectTimeout());
        add("TIME", "Timeout for establishing a connection (default: " + dial + ").", DIAL_TIMEOUT);
        add(
                "TIME",
                "Timeout of each request (default: " + TimeSpan.format(defaultTimeout) + ").",
                COMMAND_TIMEOUT,
                "--timeout");
    }

    private void add(String label, String description, String... names) {
        OptionSpec.Builder option = OptionSpec.builder(names)
                .description(readsVariables ? description : description.replaceAll(" \\(default: \\$.*\\)", ""));
        command.addOption((label.isEmpty()
                        ? option.type(Boolean.class)
                        : option.type(String.class).paramLabel(label))
                .build());
    }

    /** Returns the typed options with which {@code e3fx etcdctl} connects as this command does, without any password. */
    public List<String> etcdctlOptions() {
        List<String> options = new ArrayList<>();
        List<String> omitted = List.of(ENDPOINTS, "--user", "--password", COMMAND_TIMEOUT);
        for (OptionSpec option : command.options()) {
            String name = option.longestName();
            if (!omitted.contains(name)) {
                typed(name).ifPresent(value -> options.add(name + "=" + value));
            }
        }
        typed("--user").ifPresent(user -> options.add("--user=" + user.split(":", 2)[0]));
        return options;
    }

    public Optional<String> endpoints() {
        return typed(ENDPOINTS);
    }

    /**
     * Returns the cluster at {@code --endpoints}, or else the local one, which must be running and set up. Sends no
     * request, except to warn if the API rejects a local cluster's stored password.
     */
    public Target resolve(Optional<String> cluster, ApiVersion api)
            throws CommandFailure, ClusterException, IOException, InterruptedException {
        ClientLimits limits = limits();
        if (endpoints().isPresent()) {
            if (cluster.isPresent()) {
                throw invalid("specify only one of a local cluster and --endpoints");
            }
            Target target = remote(ENDPOINTS, endpoints().get());
            otherEndpoints(target.members())
                    .ifPresent(other -> context.warn(other + " is ignored, because --endpoints overrides it"));
            return target;
        }
        warnOfOtherCluster(context.cluster(cluster));
        KnownCluster known = context.existingCluster(cluster);
        ClusterStatus status = known.readStatus();
        status.requireRunning();
        new ClusterSetup(known.folder()).requireFinished();
        // A local cluster's own certificates and password take precedence over the variables, which may belong to
        // another cluster.
        LocalAccess own = status.layout().access();
        TlsFiles files =
                own.security().tls() ? new ConnectionSettings(this::typed).tlsFiles(own.tlsFiles()) : tlsFiles();
        Optional<Credentials> login = typed("--user").isPresent()
                ? credentials()
                : localLogin(new AuthRecord(known.folder()).login(status, api));
        ClusterAddresses addresses = known.addresses(status);
        addresses.warnings().forEach(context::warn);
        return target("cluster '" + known.name() + "'", addresses.endpoints(), limits, files, login);
    }

    private Optional<Credentials> localLogin(RootLogin stored) throws IOException {
        if (stored.credentials().isPresent()) {
            return stored.credentials();
        }
        Optional<Credentials> fromVariables = credentials();
        if (fromVariables.isEmpty()) {
            stored.advice().ifPresent(context::warn);
        }
        return fromVariables;
    }

    /** Returns the cluster at the addresses in an option. Reads the TLS files, and prompts for a missing password. */
    public Target remote(String option, String urls) throws IOException {
        TlsFiles files = tlsFiles();
        List<Endpoint> members;
        try {
            members = settings.endpoints(urls);
        } catch (IllegalArgumentException e) {
            throw invalid(option + ": " + e.getMessage());
        }
        return target(urls, members, limits(), files, credentials());
    }

    /** Fails if the command would use a local cluster by default, while {@code ETCDCTL_ENDPOINTS} names another. */
    public void requireClearTarget(Optional<String> cluster) throws CommandFailure, ClusterException {
        if (cluster.isPresent() || endpoints().isPresent()) {
            return;
        }
        KnownCluster local = context.cluster(cluster);
        Optional<String> other = otherEndpoints(local.endpoints());
        if (other.isPresent()) {
            throw new CommandFailure(other.get() + " does not name the local cluster '" + local.name()
                    + "': pass --endpoints with those addresses, or --cluster " + local.name());
        }
    }

    /** Warns if {@code ETCDCTL_ENDPOINTS} names none of the members of the local cluster that the command uses. */
    public void warnOfOtherCluster(KnownCluster local) {
        otherEndpoints(local.endpoints())
                .ifPresent(other -> context.warn(other + " is ignored: this command uses the local cluster '"
                        + local.name() + "' unless you pass --endpoints"));
    }

    /** Describes {@code ETCDCTL_ENDPOINTS}, if it is set and has no address in common with {@code used}. */
    private Optional<String> otherEndpoints(List<Endpoint> used) {
        Optional<String> urls = variable(ENDPOINTS);
        if (urls.isEmpty()) {
            return Optional.empty();
        }
        List<Endpoint> named;
        try {
            named = Endpoint.parseList(urls.get());
        } catch (IllegalArgumentException _) {
            // An invalid URL may contain a password, so it is not printed.
            return Optional.of("ETCDCTL_ENDPOINTS");
        }
        if (named.stream().anyMatch(one -> used.stream().anyMatch(member -> Hosts.isSame(one, member)))) {
            return Optional.empty();
        }
        return Optional.of(
                named.stream().map(Endpoint::authority).collect(Collectors.joining(",", "ETCDCTL_ENDPOINTS (", ")")));
    }

    private Target target(
            String name, List<Endpoint> members, ClientLimits limits, TlsFiles files, Optional<Credentials> login)
            throws IOException {
        ClientOptions options = ClientOptions.defaults()
                .withEnvironment(Environment.SYSTEM.forConnection())
                .withLimits(limits);
        options = new LocalClusterChecks(context.console(), context.environment())
                .guard(options, members, LocalChecks.Source.OPTION);
        if (files.isNeededFor(members)) {
            TlsContext tls = ConnectionSettings.tlsContext(
                    files, context.environment(), prompt -> ask(prompt, ConnectionSettings.KEY_PASSWORD));
            options = options.withTls(tls).withCertificateUser(tls::commonName);
        }
        return new Target(name, members, login.isPresent() ? options.withCredentials(login.get()) : options);
    }

    public TlsFiles tlsFiles() {
        try {
            return settings.tlsFiles();
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    void forbidPrompt() {
        mayPrompt = false;
    }

    private Optional<Credentials> credentials() throws IOException {
        return settings.credentials(prompt -> ask(prompt, "ETCDCTL_PASSWORD"));
    }

    private String ask(String prompt, String variable) throws IOException {
        if (!mayPrompt) {
            throw invalid("cannot prompt for a password while standard input has the data: set " + variable);
        }
        String password = typedPasswords.get(prompt);
        if (password == null) {
            password = context.console().readPassword(prompt, context.console().err());
            typedPasswords.put(prompt, password);
        }
        return password;
    }

    /** Rejects invalid timeouts, also if the command will not connect. */
    void validate() {
        var _ = limits();
    }

    private ClientLimits limits() {
        ClientLimits defaults = ClientLimits.defaults();
        return defaults.withStrictTimeouts(
                timeout(DIAL_TIMEOUT, defaults.connectTimeout()), timeout(COMMAND_TIMEOUT, defaultTimeout));
    }

    private Duration timeout(String option, Duration usual) {
        String source = typed(option).isPresent() ? option : variableName(option);
        try {
            Duration time = value(option).map(TimeSpan::parse).orElse(usual);
            if (time.isZero() && typed(option).isEmpty()) {
                // The variable is meant for etcdctl, where 0 disables the timeout.
                return usual;
            }
            if (!time.isPositive()) {
                throw invalid(source + " must be positive");
            }
            return time;
        } catch (IllegalArgumentException e) {
            throw invalid(source + ": " + e.getMessage());
        }
    }

    private Optional<String> value(String option) {
        // ETCDCTL_PASSWORD may belong to another login, so it yields to USER:PASSWORD.
        if (option.equals("--password") && value("--user").orElse("").contains(":")) {
            return typed(option);
        }
        return typed(option).or(() -> variable(option).filter(_ -> readsVariables));
    }

    private Optional<String> typed(String option) {
        Object value = command.findOption(option).getValue();
        return Optional.ofNullable(value).map(Object::toString);
    }

    private Optional<String> variable(String option) {
        return Optional.ofNullable(context.environment().get(variableName(option)))
                .filter(text -> !text.isBlank());
    }

    private static String variableName(String option) {
        return "ETCDCTL_" + option.substring(2).replace('-', '_').toUpperCase(Locale.ROOT);
    }

    ParameterException invalid(String message) {
        return new ParameterException(command.commandLine(), message);
    }
}
