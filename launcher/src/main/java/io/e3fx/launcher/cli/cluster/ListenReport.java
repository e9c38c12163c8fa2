package io.e3fx.launcher.cli.cluster;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.GuestAccess;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import java.util.List;
import java.util.Optional;

/** What {@code up} and {@code status} print about who can reach a cluster. */
final class ListenReport {
    private ListenReport() {}

    /** Returns the address and the URLs for containers; empty if the members listen only on 127.0.0.1. */
    static Optional<String> address(ClusterLayout layout) {
        return layout.settings()
                .listen()
                .flatMap(address -> layout.listenEndpoints()
                        .map(urls -> address.isWildcard() ? "all addresses; for containers: " + urls : urls));
    }

    /**
     * Returns a warning if clients beyond loopback may need no credentials. Asks the running members, because auth may have been disabled since the cluster was created.
     */
    static Optional<String> warning(ClusterLayout layout, List<Endpoint> running) throws InterruptedException {
        if (!layout.settings().admitsOtherMachines()) {
            return Optional.empty();
        }
        ListenAddress address = layout.settings().exposedAddress().orElseThrow();
        String risk =
                "anyone who reaches " + (address.isWildcard() ? "this machine" : address) + " can read and change data";
        if (GuestAccess.lacksAuthSetup(layout)) {
            return Optional.of(
                    "the cluster has neither --auth nor --tls: unless you restrict guests yourself, " + risk);
        }
        return disabledAuth(layout, running, "auth was disabled, so " + risk);
    }

    /** Like {@link #warning}, but also warns of disabled auth on loopback, because {@code up} names root's password. */
    static Optional<String> startWarning(ClusterLayout layout, List<Endpoint> running) throws InterruptedException {
        return layout.settings().security().auth() && !layout.settings().admitsOtherMachines()
                ? disabledAuth(layout, running, "auth is disabled in at least one keyspace, which needs no password")
                : warning(layout, running);
    }

    private static Optional<String> disabledAuth(ClusterLayout layout, List<Endpoint> running, String problem)
            throws InterruptedException {
        String up = ClusterName.commandLine("up --auth", layout.name());
        return GuestAccess.isAuthDisabled(layout, running)
                ? Optional.of(problem + ": restart the cluster with '" + up + "'")
                : Optional.empty();
    }
}
