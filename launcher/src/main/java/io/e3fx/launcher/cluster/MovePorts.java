package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.ports.OtherClusterPorts;
import io.e3fx.launcher.cluster.ports.PortProbe;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/** Checks the ports that a cluster is to move to, and finds free ones. Changes nothing. */
public final class MovePorts {

    /** The first ports that are offered: 2479, 2579 and so on, below those of temporary clusters. */
    private static final int MIN_OFFERED_PORT = 2479;

    private static final int MAX_OFFERED_PORT = 9879;

    private static final int OFFER_STEP = 100;

    private MovePorts() {}

    /** Throws if a port is in use or belongs to another cluster. The ports in {@code own} may be in use. */
    static void requireFree(Path folder, ClusterRecord wanted, Set<Integer> own) throws ClusterException {
        try {
            OtherClusterPorts others = new ClusterFiles(folder).portsOfOtherClusters();
            OptionalInt taken = takenPort(wanted, others, own);
            if (taken.isPresent()) {
                int free = freeFirstPort(wanted, others)
                        .orElseThrow(() -> new ClusterException("port " + taken.getAsInt() + " is not free"));
                throw new ClusterException(
                        ClusterRejection.of(ClusterRejection.Reason.PORT_TAKEN, taken.getAsInt(), free));
            }
        } catch (IOException e) {
            throw ClusterException.unusable(folder, e);
        }
    }

    /** Returns a first port to which the cluster can move; empty if there is none, or the cluster cannot be read. */
    public static OptionalInt freeFirstPort(Path folder) {
        try {
            return freeFirstPort(
                    new ClusterFiles(folder).recordWithRemovedLast(), new ClusterFiles(folder).portsOfOtherClusters());
        } catch (IOException | ClusterException _) {
            return OptionalInt.empty();
        }
    }

    private static OptionalInt freeFirstPort(ClusterRecord cluster, OtherClusterPorts others) throws ClusterException {
        for (int port = MIN_OFFERED_PORT; port <= MAX_OFFERED_PORT; port += OFFER_STEP) {
            if (port != cluster.firstPort()
                    && takenPort(cluster.movedTo(port), others, Set.of()).isEmpty()) {
                return OptionalInt.of(port);
            }
        }
        return OptionalInt.empty();
    }

    /** Returns the quoted commands that move the cluster to free ports, for a message. */
    public static String commands(Path folder) {
        String name = String.valueOf(folder.getFileName());
        OptionalInt free = freeFirstPort(folder);
        return "'" + ClusterName.commandLine("down", name) + "' and '" + ClusterName.commandLine("up", name)
                + " --move-to " + (free.isPresent() ? Integer.toString(free.getAsInt()) : "PORT") + "'";
    }

    private static OptionalInt takenPort(ClusterRecord cluster, OtherClusterPorts others, Set<Integer> own)
            throws ClusterException {
        PortProbe probe = PortProbe.of(cluster.settings());
        for (MemberPorts ports : cluster.ports().values()) {
            for (int port : List.of(ports.clientPort(), ports.peerPort())) {
                boolean isBusy = !own.contains(port) && !probe.isFree(port);
                if (isBusy || others.owner(port).isPresent()) {
                    return OptionalInt.of(port);
                }
            }
        }
        return OptionalInt.empty();
    }
}
