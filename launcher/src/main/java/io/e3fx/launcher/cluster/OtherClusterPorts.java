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

    /**
     * Collects the ports of all clusters except the given one. Reads each cluster's file once, and skips corrupt files.
     *
     * @throws IOException if the parent directory cannot be read
     */
    static OtherClusterPorts of(Path folder) throws IOException {
        Path own = folder.toAbsolutePath();
        Map<Integer, String> owners = new HashMap<>();
        for (KnownCluster other : ClusterHome.clustersIn(clusters(own))) {
            if (!other.folder().equals(own)) {
                for (MemberPorts ports : other.ports()) {
                    owners.putIfAbsent(ports.clientPort(), other.name());
                    owners.putIfAbsent(ports.peerPort(), other.name());
                }
            }
        }
        return new OtherClusterPorts(owners);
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
