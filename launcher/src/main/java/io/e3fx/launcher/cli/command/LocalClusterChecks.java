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

/** Looks up endpoints among the user's local clusters. If this process has no access to those, it uses the endpoints as they are. */
public record LocalClusterChecks(Console console, Map<String, String> environment) implements LocalChecks {

    @Override
    public ClientOptions guard(ClientOptions options, List<Endpoint> endpoints, Source source) {
        Optional<KnownCluster> origin =
                source == Source.VARIABLE ? EndpointsOrigin.cluster(environment) : Optional.empty();
        if (origin.isPresent()) {
            return confine(options, endpoints, origin.get());
        }
        try {
            CommandContext context = CommandContext.of(console, environment);
            Optional<KnownCluster> cluster = context.home().clusterAt(endpoints);
            if (cluster.isEmpty()) {
                if (source == Source.DEFAULT) {
                    warnOfOtherProgram(context, endpoints);
                }
                return options;
            }
            ClusterAddresses addresses = cluster.get().addresses(cluster.get().readStatus());
            if (isAnyTaken(addresses, endpoints)) {
                addresses.warnings().forEach(context::warn);
            }
            return addresses.guard(options, List.of());
        } catch (ClusterException | CommandFailure | InvalidPathException _) {
            return options;
        }
    }

    /** Does not follow a move, so that the user updates the variables, which other programs read too. */
    private ClientOptions confine(ClientOptions options, List<Endpoint> exported, KnownCluster cluster) {
        ClusterStatus status;
        try {
            status = cluster.readStatus();
        } catch (ClusterException e) {
            throw new ClusterGoneException(outdated(cluster, String.valueOf(e.getMessage())));
        }
        ClusterAddresses addresses = cluster.addresses(status);
        List<Endpoint> lost = exported.stream()
                .filter(one -> !addresses.endpoints().contains(one))
                .toList();
        if (lost.equals(exported)) {
            throw new ClusterGoneException(
                    outdated(cluster, status.isRunning() ? "it is no longer at those addresses" : "it is not running"));
        }
        for (Endpoint address : lost) {
            CommandContext.of(console, environment)
                    .warn("omitted " + address + ": cluster '" + cluster.name()
                            + "' is no longer there; run 'e3fx env' again");
        }
        return addresses.guard(options, lost);
    }

    private static String outdated(KnownCluster cluster, String cause) {
        return "e3fx set ETCDCTL_ENDPOINTS for cluster '" + cluster.name() + "', but " + cause
                + ". Nothing was sent. Load the variables of 'e3fx env' again, or pass --endpoints to reach another etcd.";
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
