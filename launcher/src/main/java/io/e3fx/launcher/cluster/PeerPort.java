package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.ports.PortProbe;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.io.IOException;
import java.util.Optional;

/** Checks a member's peer port. The other members connect to it, so there is no fallback if it is in use. */
final class PeerPort {

    private PeerPort() {}

    /** Returns why a stopped member cannot bind its peer port, or empty if the port is free. */
    static Optional<ClusterRejection> blocker(MemberLayout member) {
        int port = member.ports().peerPort();
        PortProbe probe = PortProbe.ofLoopback();
        if (probe.isFree(port)) {
            return Optional.empty();
        }
        // Check whether another local cluster has this port. Older versions or manual edits may have assigned one port
        // to two clusters.
        Optional<String> cluster = owningCluster(member, port);
        String move = MovePorts.commands(member.access().folder());
        return Optional.of(
                cluster.map(name -> ClusterRejection.of(ClusterRejection.Reason.PEER_PORT_OF_OTHER, port, name, move))
                        .orElseGet(() -> ClusterRejection.of(
                                ClusterRejection.Reason.PEER_PORT,
                                port,
                                probe.holder(port).orElse("another program"),
                                move)));
    }

    private static Optional<String> owningCluster(MemberLayout member, int port) {
        try {
            return new ClusterFiles(member.logFile().resolveSibling(""))
                    .portsOfOtherClusters()
                    .owner(port);
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
