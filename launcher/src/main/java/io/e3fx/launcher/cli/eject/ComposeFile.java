package io.e3fx.launcher.cli.eject;

import io.e3fx.launcher.cluster.NodeCommand;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Generates a Docker Compose file for a cluster. The containers use the host's network and mount the data and jar
 * directories at their host paths, so the members' command lines and URLs stay the same.
 */
final class ComposeFile {

    /** The container image. It must provide Java 25 or later, which the member's jars require. */
    private static final String IMAGE = "eclipse-temurin:25-jre";

    private ComposeFile() {}

    static List<String> lines(Ejection ejection) {
        List<String> lines = new ArrayList<>(
                ejection.heading("For 'docker compose -f FILE up', on Linux: it uses the host's network."));
        lines.add("name: " + Quoting.yaml(project(ejection.cluster().name())));
        lines.add("services:");
        // Omit the AOT cache. It works only with the JVM that created it, and the container has a different JVM.
        NodeRuntime runtime = ejection.runtime().withoutCache();
        for (MemberLayout member : ejection.members()) {
            List<String> command =
                    NodeCommand.of(runtime, ejection.cluster(), member).arguments();
            lines.add("  " + Quoting.yaml(member.name()) + ":");
            lines.add("    image: " + IMAGE);
            lines.add("    network_mode: host");
            ejection.owner().ifPresent(owner -> {
                lines.add("    # The owner of the data; remove this line for a rootless engine.");
                lines.add("    user: " + Quoting.yaml(owner));
            });
            lines.add("    stop_grace_period: 10s");
            lines.add("    environment:");
            lines.add("      # Java encodes file names according to the locale.");
            lines.add("      LC_ALL: C.UTF-8");
            lines.add("    volumes:");
            bind(lines, ejection.cluster().folder().toString(), false);
            bind(lines, runtime.nodeLib().toString(), true);
            lines.add("    entrypoint:");
            lines.add("      - java");
            command.stream().skip(1).forEach(argument -> lines.add("      - " + Quoting.yaml(argument)));
        }
        return lines;
    }

    /**
     * Returns a project name of lower-case letters, digits, hyphens and underscores. If the cluster name had to be
     * altered, its hash is appended, so that two clusters do not share a project.
     */
    static String project(String cluster) {
        String allowed = cluster.toLowerCase(Locale.ROOT).replace('.', '-');
        String project = "e3fx-" + allowed;
        return allowed.equals(cluster) ? project : project + "-" + Integer.toHexString(cluster.hashCode());
    }

    /** Mounts a host directory at the same path in the container. */
    private static void bind(List<String> lines, String folder, boolean isReadOnly) {
        lines.add("      - type: bind");
        lines.add("        source: " + Quoting.yaml(folder));
        lines.add("        target: " + Quoting.yaml(folder));
        if (isReadOnly) {
            lines.add("        read_only: true");
        }
    }
}
