package io.e3fx.launcher.cluster.ports;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The ports of the other clusters in a folder, running or not. Immutable.
 *
 * @param owners the names of the clusters, by port
 */
public record OtherClusterPorts(Map<Integer, String> owners) {

    public static final OtherClusterPorts NONE = new OtherClusterPorts(Map.of());

    public OtherClusterPorts {
        owners = Map.copyOf(owners);
    }

    /** Returns the parent directory, which contains all clusters. */
    public static Path clustersFolder(Path folder) {
        Path parent = folder.toAbsolutePath().getParent();
        return parent == null ? folder : parent;
    }

    /** Returns the name of the cluster to which the port is assigned. */
    public Optional<String> owner(int port) {
        return Optional.ofNullable(owners.get(port));
    }
}
