package io.e3fx.launcher.cluster;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.files.Folders;
import io.e3fx.launcher.cluster.ports.OtherClusterPorts;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import io.e3fx.os.NativeText;
import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The directory that contains a user's clusters. Immutable.
 *
 * @param root the e3fx directory within the platform's data directory, unless the user has configured another
 */
public record ClusterHome(Path root) {

    public ClusterHome {
        root = root.toAbsolutePath().normalize();
    }

    /** Returns the current user's cluster home. */
    public static ClusterHome ofUser() {
        return ofUser(System.getenv());
    }

    /** Returns the current user's home under the given environment variables. */
    public static ClusterHome ofUser(Map<String, String> environment) {
        return of(environment, OperatingSystem.current(), Path.of(System.getProperty("user.home")));
    }

    /**
     * Returns {@code E3FX_HOME} if it is set, and otherwise the platform's data directory: {@code $XDG_DATA_HOME/e3fx}
     * or {@code ~/.local/share/e3fx}, {@code ~/Library/Application Support/e3fx}, or {@code %LOCALAPPDATA%\e3fx}. Clusters that an
     * earlier version created in {@code %APPDATA%\e3fx} stay in use until the user moves them.
     */
    public static ClusterHome of(Map<String, String> environment, OperatingSystem os, Path userHome) {
        Optional<Path> configured = variable(environment, "E3FX_HOME");
        if (configured.isPresent()) {
            return new ClusterHome(NativeText.path(configured.get().toString()));
        }

        if (os == OperatingSystem.MAC) {
            return new ClusterHome(
                    userHome.resolve("Library").resolve("Application Support").resolve("e3fx"));
        }
        if (os.isWindows()) {
            Path local = variable(environment, "LOCALAPPDATA")
                    .orElse(userHome.resolve("AppData", "Local"))
                    .resolve("e3fx");
            Path roaming = variable(environment, "APPDATA")
                    .orElse(userHome.resolve("AppData", "Roaming"))
                    .resolve("e3fx");
            boolean isRoaming =
                    !Files.isDirectory(local.resolve("clusters")) && Files.isDirectory(roaming.resolve("clusters"));
            return new ClusterHome(isRoaming ? roaming : local);
        }
        Path data = variable(environment, "XDG_DATA_HOME")
                .filter(Path::isAbsolute)
                .orElseGet(() -> userHome.resolve(".local").resolve("share"));
        return new ClusterHome(data.resolve("e3fx"));
    }

    /**
     * Returns the directory of the named cluster, which need not exist.
     *
     * @param name at most 64 letters, digits, dots, underscores and hyphens, beginning with a letter or digit
     */
    public Path folder(String name) {
        if (!ClusterName.isValid(name)) {
            throw new IllegalArgumentException("invalid cluster name '" + name
                    + "': use at most 64 letters, digits, dots, underscores and hyphens");
        }
        return root.resolve("clusters").resolve(name);
    }

    /** Returns the named cluster, which need not exist. See {@link #folder} for valid names. */
    public KnownCluster cluster(String name) {
        return new KnownCluster(folder(name));
    }

    /**
     * Returns all existing clusters, sorted by name.
     *
     * @throws IOException if the directory cannot be read
     */
    public List<KnownCluster> clusters() throws IOException {
        return clustersIn(root.resolve("clusters"));
    }

    /** Returns the cluster that has a member process at one of the addresses, if any can be read. Sends nothing. */
    public Optional<KnownCluster> clusterAt(List<Endpoint> addresses) {
        try {
            return clusters().stream()
                    .filter(cluster -> addresses.stream().anyMatch(cluster::runsAt))
                    .findFirst();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Returns the clusters in the given directory, sorted by name. */
    private static List<KnownCluster> clustersIn(Path clusters) throws IOException {
        return Folders.children(clusters).stream()
                .filter(folder -> ClusterName.isValid(folder.getFileName().toString()))
                .map(KnownCluster::new)
                .filter(KnownCluster::exists)
                .sorted(Comparator.comparing(KnownCluster::name))
                .toList();
    }

    private static Optional<Path> variable(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name))
                .filter(value -> !value.isBlank())
                .map(Path::of);
    }

    /**
     * Collects the ports of all clusters except the given one. Reads each cluster's file once, and skips corrupt files.
     *
     * @throws IOException if the parent directory cannot be read
     */
    public static OtherClusterPorts portsOfOtherClusters(Path folder) throws IOException {
        Path own = folder.toAbsolutePath();
        Map<Integer, String> owners = new HashMap<>();
        for (KnownCluster other : clustersIn(OtherClusterPorts.clustersFolder(own))) {
            if (!other.folder().equals(own)) {
                for (MemberPorts ports : other.ports()) {
                    owners.putIfAbsent(ports.clientPort(), other.name());
                    owners.putIfAbsent(ports.peerPort(), other.name());
                }
            }
        }
        return new OtherClusterPorts(owners);
    }
}
