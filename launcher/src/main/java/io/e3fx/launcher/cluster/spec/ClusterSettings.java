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
 * @param values the flags that differ from their defaults
 * @param initialPeerPorts the peer ports before the cluster's first move, by member name. The IDs are derived from them
 *     and the token. Empty if the cluster has never moved
 */
public record ClusterSettings(Optional<String> token, ClusterFlagValues values, Map<String, Integer> initialPeerPorts) {

    /** Settings that override none of the server's defaults. */
    public static final ClusterSettings NONE = new ClusterSettings(Optional.empty(), ClusterFlagValues.NONE, Map.of());

    private static final int TOKEN_BYTES = 8;

    public ClusterSettings {
        values = values.withoutDefaults();
        initialPeerPorts = Map.copyOf(initialPeerPorts);
    }

    public Optional<String> hostWhitelist() {
        return values.get(ClusterFlag.HOST_WHITELIST);
    }

    public Optional<MemberMemory> memory() {
        return values.get(ClusterFlag.MEMORY);
    }

    public Security security() {
        return values.get(ClusterFlag.SECURITY).orElse(Security.NONE);
    }

    public List<String> memberFlags() {
        return values.get(ClusterFlag.MEMBER_FLAGS).orElse(List.of());
    }

    public Optional<ListenAddress> listen() {
        return values.get(ClusterFlag.LISTEN);
    }

    /** Returns a copy with a random {@code --initial-cluster-token}, for a new cluster. */
    public ClusterSettings withNewToken() {
        byte[] random = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(random);
        return new ClusterSettings(Optional.of("e3fx-" + HexFormat.of().formatHex(random)), values, Map.of());
    }

    /** Returns a copy overridden by the values that are present in the spec. */
    public ClusterSettings changedBy(ClusterSpec spec) {
        return new ClusterSettings(token, values.changedBy(spec.values()), initialPeerPorts);
    }

    public ClusterSettings withMemory(Optional<MemberMemory> size) {
        return with(ClusterFlag.MEMORY, size);
    }

    public ClusterSettings withAuth(boolean auth) {
        return with(ClusterFlag.SECURITY, Optional.of(new Security(security().transport(), auth)));
    }

    private <T> ClusterSettings with(ClusterFlag<T> flag, Optional<T> value) {
        return new ClusterSettings(token, values.with(flag, value), initialPeerPorts);
    }

    public boolean hasMoved() {
        return !initialPeerPorts.isEmpty();
    }

    ClusterSettings withInitialPeerPorts(Map<String, Integer> ports) {
        return new ClusterSettings(token, values, ports);
    }

    /** Returns the client address if other machines or containers may reach it. */
    public Optional<ListenAddress> exposedAddress() {
        return listen().filter(address -> !address.isLoopback());
    }

    /** Whether other machines can connect without a certificate, so that only auth protects the data. */
    public boolean admitsOtherMachines() {
        return exposedAddress().isPresent() && !security().clientCertificates();
    }

    /** Returns the command-line flags that apply these settings to a member. */
    public List<String> flags() {
        List<String> flags = new ArrayList<>();
        token.ifPresent(text -> flags.addAll(List.of("--initial-cluster-token", text)));
        hostWhitelist().ifPresent(hosts -> flags.addAll(List.of("--host-whitelist", hosts)));
        listen().ifPresent(_ -> flags.add("--local-cluster"));
        flags.addAll(memberFlags());
        return flags;
    }
}
