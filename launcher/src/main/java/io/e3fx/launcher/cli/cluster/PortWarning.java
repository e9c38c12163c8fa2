package io.e3fx.launcher.cli.cluster;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cli.eject.Programs;
import io.e3fx.launcher.cli.eject.Shell;
import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.Security;
import java.util.ArrayList;
import java.util.List;

/** Warns that a cluster is not at the ports where clients expect it. Not thread-safe. */
final class PortWarning {
    private final List<String> causes = new ArrayList<>();

    void onEvent(ClusterEvent event) {
        if (event instanceof ClusterEvent.PortShifted shift && shift.use() == ClusterEvent.PortUse.CLIENT) {
            causes.add("port " + shift.wantedPort() + " is in use by "
                    + shift.holder().orElse("another program"));
        } else if (event instanceof ClusterEvent.PortsOwnedByOtherCluster(var port, var cluster, var _)) {
            causes.add("port " + port + " belongs to cluster " + cluster);
        }
    }

    /** Returns a paragraph that ends with the command to run, or nothing if the cluster has its usual ports. */
    List<String> lines(ClusterLayout layout, Programs programs, Shell shell, AnsiColours colours) {
        if (causes.isEmpty()) {
            return List.of();
        }
        // Prefer a command that also works if e3fx is not on the PATH.
        String command = layout.settings().security().equals(Security.NONE)
                ? shell.set("ETCDCTL_ENDPOINTS", Endpoint.formatList(layout.endpoints()))
                : shell.evaluate(shell.line(programs.e3fx("env")) + " " + layout.name());
        return List.of(
                colours.paint(AnsiColours.Tone.WARNING, "WARNING: " + String.join("; ", causes) + "."),
                "Clients that connect there do not reach this cluster. To point etcdctl at it without --endpoints, run:",
                "  " + colours.paint(AnsiColours.Tone.STRONG, command),
                "");
    }
}
