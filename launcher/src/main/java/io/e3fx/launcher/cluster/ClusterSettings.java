package io.e3fx.launcher.cluster;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The settings that all members of a cluster start with. Immutable.
 *
 * @param token tells the cluster from others with the same ports, also from earlier clusters in the same folder; absent in
 *     clusters of earlier versions, which have the node's default
 * @param hostWhitelist host names that requests may ask for, separated by commas; absent: the node's default
 * @param memory absent: the default of {@link NodeRuntime}
 */
public record ClusterSettings(Optional<String> token, Optional<String> hostWhitelist, Optional<MemberMemory> memory) {

    /** The node's defaults. */
    static final ClusterSettings NONE = new ClusterSettings(Optional.empty(), Optional.empty(), Optional.empty());

    private static final int TOKEN_BYTES = 8;

    /** The same settings with a new token, for a cluster that is being founded. */
    ClusterSettings founding() {
        byte[] random = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(random);
        return new ClusterSettings(Optional.of("e3fx-" + HexFormat.of().formatHex(random)), hostWhitelist, memory);
    }

    /** These settings, with those that the spec names replaced. */
    ClusterSettings changedBy(ClusterSpec spec) {
        return new ClusterSettings(
                token,
                spec.hostWhitelist().or(() -> hostWhitelist),
                spec.memory().or(() -> memory));
    }

    ClusterSettings withMemory(Optional<MemberMemory> size) {
        return new ClusterSettings(token, hostWhitelist, size);
    }

    /** The members' flags. */
    List<String> flags() {
        List<String> flags = new ArrayList<>();
        token.ifPresent(text -> flags.addAll(List.of("--initial-cluster-token", text)));
        hostWhitelist.ifPresent(hosts -> flags.addAll(List.of("--host-whitelist", hosts)));
        return flags;
    }
}
