package io.e3fx.launcher.cluster.spec;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings shared by all members of a cluster. Immutable.
 *
 * @param token the {@code --initial-cluster-token}. It distinguishes this cluster from others that have used the same
 *     ports or directory. Empty if an older e3fx release created the cluster; the server's default then applies
 * @param hostWhitelist the comma-separated host names accepted in requests; empty for the server's default
 * @param memory the maximum heap of each member; empty for the default
 * @param memberFlags the user's additional flags for every member
 * @param listen the client address in addition to 127.0.0.1, if any
 * @param initialPeerPorts the peer ports before the cluster's first move, by member name. The IDs are derived from them
 *     and the token. Empty if the cluster has never moved
 */
public record ClusterSettings(
        Optional<String> token,
        Optional<String> hostWhitelist,
        Optional<MemberMemory> memory,
        Security security,
        List<String> memberFlags,
        Optional<ListenAddress> listen,
        Map<String, Integer> initialPeerPorts) {

    /** Settings that override none of the server's defaults. */
    public static final ClusterSettings NONE = new ClusterSettings(
            Optional.empty(), Optional.empty(), Optional.empty(), Security.NONE, List.of(), Optional.empty(), Map.of());

    private static final int TOKEN_BYTES = 8;

    public ClusterSettings {
        memberFlags = List.copyOf(memberFlags);
        initialPeerPorts = Map.copyOf(initialPeerPorts);
    }

    /** Returns a copy with a random {@code --initial-cluster-token}, for a new cluster. */
    public ClusterSettings withNewToken() {
        byte[] random = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(random);
        return new ClusterSettings(
                Optional.of("e3fx-" + HexFormat.of().formatHex(random)),
                hostWhitelist,
                memory,
                security,
                memberFlags,
                listen,
                Map.of());
    }

    /** Returns a copy overridden by the values that are present in the spec. */
    public ClusterSettings changedBy(ClusterSpec spec) {
        return new ClusterSettings(
                token,
                spec.hostWhitelist().or(() -> hostWhitelist),
                spec.memory().or(() -> memory),
                security.plus(spec.security()),
                spec.memberFlags().orElse(memberFlags),
                spec.listen().or(() -> listen).filter(address -> !address.equals(ListenAddress.HOME)),
                initialPeerPorts);
    }

    public ClusterSettings withMemory(Optional<MemberMemory> size) {
        return new ClusterSettings(token, hostWhitelist, size, security, memberFlags, listen, initialPeerPorts);
    }

    public ClusterSettings withAuth(boolean auth) {
        Security next = new Security(security.transport(), auth);
        return new ClusterSettings(token, hostWhitelist, memory, next, memberFlags, listen, initialPeerPorts);
    }

    public boolean hasMoved() {
        return !initialPeerPorts.isEmpty();
    }

    ClusterSettings withInitialPeerPorts(Map<String, Integer> ports) {
        return new ClusterSettings(token, hostWhitelist, memory, security, memberFlags, listen, ports);
    }

    /** Returns the client address if other machines or containers may reach it. */
    public Optional<ListenAddress> exposedAddress() {
        return listen.filter(address -> !address.isLoopback());
    }

    /** Whether other machines can connect without a certificate, so that only auth protects the data. */
    public boolean admitsOtherMachines() {
        return exposedAddress().isPresent() && !security.clientCertificates();
    }

    /** Returns the command-line flags that apply these settings to a member. */
    public List<String> flags() {
        List<String> flags = new ArrayList<>();
        token.ifPresent(text -> flags.addAll(List.of("--initial-cluster-token", text)));
        hostWhitelist.ifPresent(hosts -> flags.addAll(List.of("--host-whitelist", hosts)));
        listen.ifPresent(_ -> flags.add("--local-cluster"));
        flags.addAll(memberFlags);
        return flags;
    }
}
