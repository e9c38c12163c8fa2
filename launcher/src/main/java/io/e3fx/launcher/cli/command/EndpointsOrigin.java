package io.e3fx.launcher.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.os.NativeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * The variable that says for which cluster e3fx has set {@code ETCDCTL_ENDPOINTS}. Its form is {@code HASH.DIRECTORY}.
 *
 * <p>The hash covers the endpoints and the PID namespace, so the variable does not apply once the user sets other
 * endpoints, or in a container, which cannot see the members' processes. The cluster's directory is included because the
 * user may change {@code E3FX_CLUSTER} and {@code E3FX_HOME}. It is in base64url, which no shell or {@code .env} file
 * needs to quote.
 */
public final class EndpointsOrigin {
    public static final String VARIABLE = "E3FX_ORIGIN";

    private EndpointsOrigin() {}

    public static String value(String endpoints, Path folder) {
        byte[] name = folder.toString().getBytes(UTF_8);
        return prefix(endpoints) + Base64.getUrlEncoder().withoutPadding().encodeToString(name);
    }

    /**
     * Returns the cluster, which may no longer exist. Empty unless e3fx has set the endpoints, and this process can find
     * out what has become of the cluster.
     */
    static Optional<KnownCluster> cluster(Map<String, String> environment) {
        try {
            return folder(environment.getOrDefault(VARIABLE, ""), environment.getOrDefault("ETCDCTL_ENDPOINTS", ""))
                    .map(NativeText::path)
                    .filter(folder -> new ClusterFiles(folder).isAccessible())
                    .map(KnownCluster::new);
        } catch (IllegalArgumentException _) {
            // The value is not base64, or not a path on this system or in this locale.
            return Optional.empty();
        }
    }

    private static Optional<String> folder(String value, String endpoints) {
        String prefix = prefix(endpoints);
        if (value.startsWith(prefix)) {
            return Optional.of(new String(Base64.getUrlDecoder().decode(value.substring(prefix.length())), UTF_8));
        }
        // Release 1.6.0 wrote the directory as it is.
        String plainPrefix = Integer.toHexString(endpoints.hashCode()) + ":";
        return value.startsWith(plainPrefix) ? Optional.of(value.substring(plainPrefix.length())) : Optional.empty();
    }

    private static String prefix(String endpoints) {
        return Integer.toHexString((endpoints + pidNamespace()).hashCode()) + ".";
    }

    /** Returns an empty string on systems other than Linux. */
    private static String pidNamespace() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString();
        } catch (IOException _) {
            return "";
        }
    }
}
