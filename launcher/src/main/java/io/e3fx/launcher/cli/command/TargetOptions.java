package io.e3fx.launcher.cli.command;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select a local or remote cluster, for commands that read or write v3 keys. */
public final class TargetOptions {

    @Option(names = "--separator", paramLabel = "CHAR", description = "Character that ends a prefix (default: /).")
    private char separator = TreePath.SLASH;

    @Mixin
    private final ConnectionFlags connection;

    /** A cluster, with its name for messages. */
    public record Target(String name, List<Endpoint> members, ClientOptions options) {

        /** Opens a client, unless the addresses lead to different clusters. */
        public V3Client connect() throws CommandFailure, InterruptedException {
            return new V3Client(OneCluster.require(ApiVersion.V3, members, options), options);
        }
    }

    public TargetOptions(CommandContext context) {
        connection = new ConnectionFlags(context, Duration.ofSeconds(30));
    }

    public Optional<String> endpoints() {
        return connection.endpoints();
    }

    public char separator() {
        return separator;
    }

    /** Keeps a password prompt from reading standard input, which holds the command's data. */
    public void forbidPrompt() {
        connection.forbidPrompt();
    }

    public void validate() {
        if (TreePath.SEPARATORS.indexOf(separator) < 0) {
            throw connection.invalid("--separator must be one of " + TreePath.SEPARATORS);
        }
        connection.validate();
    }

    /** Returns the cluster at {@code --endpoints}, or else the local one, as {@link ConnectionFlags#resolve} does. */
    public Target resolve(Optional<String> cluster)
            throws CommandFailure, ClusterException, IOException, InterruptedException {
        validate();
        connection.requireClearTarget(cluster);
        Target target = connection.resolve(cluster, ApiVersion.V3);
        return new Target(target.name(), target.members(), target.options().withSeparator(separator));
    }
}
