package io.e3fx.launcher.cli.command;

import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.os.NativeText;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The variable that says for which cluster e3fx has set {@code ETCDCTL_ENDPOINTS}. It has a hash of the endpoints, so it
 * no longer applies once the user sets others, and the cluster's directory, because the user may change {@code
 * E3FX_CLUSTER} and {@code E3FX_HOME}.
 */
public final class EndpointsOrigin {
    public static final String VARIABLE = "E3FX_ORIGIN";

    private EndpointsOrigin() {}

    public static String value(String endpoints, Path folder) {
        return prefix(endpoints) + folder;
    }

    /** Returns the cluster, which may no longer exist; empty unless e3fx has set the endpoints. */
    static Optional<KnownCluster> cluster(Map<String, String> environment) {
        String prefix = prefix(environment.getOrDefault("ETCDCTL_ENDPOINTS", ""));
        String value = environment.getOrDefault(VARIABLE, "");
        return value.startsWith(prefix)
                ? Optional.of(new KnownCluster(NativeText.path(value.substring(prefix.length()))))
                : Optional.empty();
    }

    private static String prefix(String endpoints) {
        return Integer.toHexString(endpoints.hashCode()) + ":";
    }
}
