package io.e3fx.launcher.cli.command;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cli.etcdctl.LocalChecks;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.cluster.ClusterAddresses;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.OmittedKeys;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Looks up endpoints among the user's local clusters. If those cannot be read, the command runs without the checks. */
public record LocalClusterChecks(Console console, Map<String, String> environment) implements LocalChecks {

    @Override
    public ClientOptions guard(ClientOptions options, List<Endpoint> endpoints, boolean areDefaults) {
        try {
            CommandContext context = CommandContext.of(console, environment);
            Optional<KnownCluster> cluster = context.home().clusterAt(endpoints);
            if (cluster.isEmpty()) {
                if (areDefaults) {
                    warnOfOtherProgram(context, endpoints);
                }
                return options;
            }
            ClusterAddresses addresses = cluster.get().addresses(cluster.get().readStatus());
            if (isAnyTaken(addresses, endpoints)) {
                addresses.warnings().forEach(context::warn);
            }
            return addresses.guard(options);
        } catch (ClusterException | CommandFailure | InvalidPathException _) {
            return options;
        }
    }

    /** Only warns, because scripts rely on etcdctl's default address to reach an installed etcd. */
    private static void warnOfOtherProgram(CommandContext context, List<Endpoint> defaults)
            throws CommandFailure, ClusterException {
        KnownCluster cluster = context.cluster(Optional.empty());
        ClusterStatus status = cluster.readStatus();
        if (status.isRunning() && isAnyTaken(cluster.addresses(status), defaults)) {
            context.warn("the default endpoint belongs to another program, not to cluster '" + cluster.name() + "': '"
                    + ClusterName.commandLine("env", cluster.name()) + "' prints the cluster's endpoints");
        }
    }

    private static boolean isAnyTaken(ClusterAddresses addresses, List<Endpoint> endpoints) {
        return addresses.taken().stream().anyMatch(member -> endpoints.contains(member.endpoint()));
    }

    @Override
    public Optional<String> omittedKeys(Endpoint member) throws InterruptedException {
        return OmittedKeys.warning(environment, List.of(member));
    }
}
