package io.e3fx.launcher.cli.cluster;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.MemberAdmin;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.Security;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What {@code up} and {@code status} print about who can reach a cluster. */
final class ListenReport {
    /** The timeouts are short, because a healthy local member responds within milliseconds. */
    private static final ClientLimits LIMITS =
            ClientLimits.defaults().withTimeouts(Duration.ofSeconds(1), Duration.ofMillis(1500));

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
        Security security = layout.settings().security();
        if (!admitsOtherMachines(layout)) {
            return Optional.empty();
        }
        ListenAddress address = layout.settings().exposedAddress().orElseThrow();
        String risk =
                "anyone who reaches " + (address.isWildcard() ? "this machine" : address) + " can read and change data";
        if (!security.auth() || new ClusterSecrets(layout.access()).isAuthManual()) {
            return Optional.of(
                    "the cluster has neither --auth nor --tls: unless you restrict guests yourself, " + risk);
        }
        return disabledAuth(layout, running, "auth was disabled, so " + risk);
    }

    /** Like {@link #warning}, but also warns of disabled auth on loopback, because {@code up} names root's password. */
    static Optional<String> startWarning(ClusterLayout layout, List<Endpoint> running) throws InterruptedException {
        return layout.settings().security().auth() && !admitsOtherMachines(layout)
                ? disabledAuth(layout, running, "auth is disabled in at least one keyspace, which needs no password")
                : warning(layout, running);
    }

    private static boolean admitsOtherMachines(ClusterLayout layout) {
        return layout.settings().exposedAddress().isPresent()
                && !layout.settings().security().clientCertificates();
    }

    private static Optional<String> disabledAuth(ClusterLayout layout, List<Endpoint> running, String problem)
            throws InterruptedException {
        String up = ClusterName.commandLine(
                "up --auth", String.valueOf(layout.folder().getFileName()));
        return isAuthDisabled(layout, running)
                ? Optional.of(problem + ": restart the cluster with '" + up + "'")
                : Optional.empty();
    }

    /** Returns whether the first member that responds has auth disabled for v2 or v3. */
    private static boolean isAuthDisabled(ClusterLayout layout, List<Endpoint> running) throws InterruptedException {
        ClientLimits limits = layout.access().withHandshakeTimeout(LIMITS);
        for (MemberLayout member : layout.members().stream()
                .filter(one -> running.contains(one.endpoint()))
                .toList()) {
            try (V2Client guest = new V2Client(
                    List.of(member.endpoint()), layout.access().guestOptions().withLimits(limits))) {
                return !guest.auth().isEnabled().value()
                        || new MemberAdmin(member, limits).unprotectedKeyspace().isPresent();
            } catch (IOException | EtcdException _) {
                // Ask the next member.
            }
        }
        return false;
    }
}
