package io.e3fx.launcher.cli.etcdctl;

import java.util.HashMap;
import java.util.Map;

/**
 * Translates etcdctl's environment variables, so that a command of the other API reaches the cluster that they describe.
 * A variable that is already set keeps its value.
 */
public final class ApiVariables {

    /** The v3 name of each v2 variable that has the same meaning. */
    private static final Map<String, String> V3_NAMES = Map.of(
            "ETCDCTL_USERNAME", "ETCDCTL_USER",
            "ETCDCTL_CA_FILE", "ETCDCTL_CACERT",
            "ETCDCTL_CERT_FILE", "ETCDCTL_CERT",
            "ETCDCTL_KEY_FILE", "ETCDCTL_KEY");

    private ApiVariables() {}

    static Map<String, String> forV3(Map<String, String> environment) {
        Map<String, String> variables = new HashMap<>(environment);
        copy(variables, "ETCDCTL_ENDPOINT", "ETCDCTL_ENDPOINTS");
        copy(variables, "ETCDCTL_PEERS", "ETCDCTL_ENDPOINTS");
        V3_NAMES.forEach((v2, v3) -> copy(variables, v2, v3));
        return variables;
    }

    /** Also removes {@code ETCDCTL_API}, which the command line has overridden. */
    public static Map<String, String> forV2(Map<String, String> environment) {
        Map<String, String> variables = new HashMap<>(environment);
        variables.remove("ETCDCTL_API");
        if (isSet(variables, "ETCDCTL_USER") && isSet(variables, "ETCDCTL_PASSWORD")) {
            // v2 has no variable for the password.
            variables.putIfAbsent(
                    "ETCDCTL_USERNAME", variables.get("ETCDCTL_USER") + ":" + variables.get("ETCDCTL_PASSWORD"));
        }
        V3_NAMES.forEach((v2, v3) -> copy(variables, v3, v2));
        return variables;
    }

    private static void copy(Map<String, String> variables, String from, String to) {
        if (isSet(variables, from) && !isSet(variables, to)) {
            variables.put(to, variables.getOrDefault(from, ""));
        }
    }

    private static boolean isSet(Map<String, String> variables, String name) {
        return !variables.getOrDefault(name, "").isBlank();
    }
}
