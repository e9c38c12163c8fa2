package io.e3fx.launcher.cluster;

import java.util.List;
import java.util.Set;

/** Starts the JVMs of members and tools without the environment variables that configure etcd or the JVM. */
final class ChildJvm {

    /** Variables that members must not inherit: JVM options, jpackage's launcher state and systemd's notify socket. */
    private static final Set<String> EXCLUDED_VARIABLES =
            Set.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS", "_JPACKAGE_LAUNCHER", "NOTIFY_SOCKET");

    private ChildJvm() {}

    static ProcessBuilder processBuilder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_") || EXCLUDED_VARIABLES.contains(name));
        return builder;
    }
}
