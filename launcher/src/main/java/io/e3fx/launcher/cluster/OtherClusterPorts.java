package io.e3fx.launcher.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The ports of the other clusters in a folder, running or not. Immutable.
 *
 * @param owners the names of the clusters, by port
 */
record OtherClusterPorts(Map<Integer, String> owners) {

    static final OtherClusterPorts NONE = new OtherClusterPorts(Map.of());

    OtherClusterPorts {
        owners = Map.copyOf(owners);
    }

    /** Returns the parent directory, which contains all clusters. */
    static Path clusters(Path folder) {
        Path parent = folder.toAbsolutePath().getParent();
        return parent == null ? folder : parent;
    }

    /** Returns the name of the cluster to which the port is assigned. */
    Optional<String> owner(int port) {
        return Optional.ofNullable(owners.get(port));
    }
}
