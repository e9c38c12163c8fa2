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
 */
public record ClusterSettings(Optional<String> token, Optional<String> hostWhitelist) {

    /** The node's defaults. */
    static final ClusterSettings NONE = new ClusterSettings(Optional.empty(), Optional.empty());

    private static final int TOKEN_BYTES = 8;

    /** The same settings with a new token, for a cluster that is being founded. */
    ClusterSettings founding() {
        byte[] random = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(random);
        return new ClusterSettings(Optional.of("e3fx-" + HexFormat.of().formatHex(random)), hostWhitelist);
    }

    /** The same with this whitelist, if there is one. */
    ClusterSettings withHosts(Optional<String> wished) {
        return new ClusterSettings(token, wished.or(() -> hostWhitelist));
    }

    /** The members' flags. */
    List<String> flags() {
        List<String> flags = new ArrayList<>();
        token.ifPresent(text -> flags.addAll(List.of("--initial-cluster-token", text)));
        hostWhitelist.ifPresent(hosts -> flags.addAll(List.of("--host-whitelist", hosts)));
        return flags;
    }
}
