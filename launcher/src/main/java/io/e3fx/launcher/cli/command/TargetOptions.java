package io.e3fx.launcher.cli.command;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that select a local or remote cluster, for commands that read or write v3 keys. */
public final class TargetOptions {

    private final CommandContext context;

    @Option(
            names = "--endpoints",
            paramLabel = "URL[,URL]",
            description = "Client URLs of the members to use instead of a local cluster.")
    private Optional<String> endpoints = Optional.empty();

    @Option(names = "--separator", paramLabel = "CHAR", description = "Character that ends a prefix (default: /).")
    private char separator = TreePath.SLASH;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeSpanOption.class,
            description = "Timeout of each request (default: 30s).")
    private Duration timeout = Duration.ofSeconds(30);

    @Mixin
    private final LoginOptions login;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    /** A cluster, with its name for messages. */
    public record Target(String name, List<Endpoint> members, ClientOptions options) {

        /** Opens a client, unless the addresses lead to different clusters. */
        public V3Client connect() throws CommandFailure, InterruptedException {
            return new V3Client(OneCluster.require(ApiVersion.V3, members, options), options);
        }
    }

    public TargetOptions(CommandContext context) {
        this.context = context;
        login = new LoginOptions(context);
    }

    public Optional<String> endpoints() {
        return endpoints;
    }

    public char separator() {
        return separator;
    }

    public void validate() {
        if (TreePath.SEPARATORS.indexOf(separator) < 0) {
            throw invalid("--separator must be one of " + TreePath.SEPARATORS);
        }
        if (!timeout.isPositive()) {
            throw invalid("--timeout must be positive");
        }
    }

    /** Returns the cluster at {@code --endpoints}, or else the local one, which must be running. Sends no request. */
    public Target resolve(Optional<String> cluster) throws CommandFailure, ClusterException, IOException {
        validate();
        if (endpoints.isPresent()) {
            if (cluster.isPresent()) {
                throw invalid("specify only one of a local cluster and --endpoints");
            }
            return target(endpoints.get(), parse(endpoints.get()), Optional.empty());
        }
        KnownCluster known = context.existingCluster(cluster);
        ClusterStatus status = known.readStatus();
        if (!status.isRunning()) {
            throw CommandFailure.notRunning(known);
        }
        return target(
                "cluster '" + known.name() + "'",
                status.layout().endpoints(),
                Optional.of(status.layout().access()));
    }

    private Target target(String name, List<Endpoint> members, Optional<LocalAccess> local) throws IOException {
        return new Target(
                name, members, login.clientOptions(members, timeout, local).withSeparator(separator));
    }

    private List<Endpoint> parse(String urls) {
        try {
            return Endpoint.parseList(urls, login.tlsFiles().isConfigured());
        } catch (IllegalArgumentException e) {
            throw invalid("--endpoints: " + e.getMessage());
        }
    }

    public ParameterException invalid(String message) {
        return new ParameterException(command.commandLine(), message);
    }
}
