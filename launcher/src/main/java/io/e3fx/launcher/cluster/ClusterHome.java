package io.e3fx.launcher.cluster;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.os.NativeText;
import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        return ClusterFiles.clustersIn(root.resolve("clusters")).stream()
                .map(KnownCluster::new)
                .toList();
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

    private static Optional<Path> variable(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name))
                .filter(value -> !value.isBlank())
                .map(Path::of);
    }
}
