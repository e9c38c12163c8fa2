package io.e3fx.launcher.cluster;

import java.io.IOException;
import java.util.Optional;

/** The port for the other members. It is part of a member's identity, so the member has no other one when it is busy. */
final class PeerPort {

    private PeerPort() {}

    /** Why a stopped member could not listen on its peer port, and what to do; absent when it can. */
    static Optional<Refusal> obstacle(MemberLayout member) {
        int port = member.ports().peerPort();
        PortProbe probe = PortProbe.ofLoopback();
        if (probe.isFree(port)) {
            return Optional.empty();
        }
        // Earlier versions, or a person by hand, may have founded two clusters on one port.
        Optional<String> cluster = neighbour(member, port);
        return Optional.of(cluster.map(name -> Refusal.of(Refusal.Reason.PEER_PORT_OF_OTHER, port, name))
                .orElseGet(() -> Refusal.of(
                        Refusal.Reason.PEER_PORT, port, probe.holder(port).orElse("another program"))));
    }

    private static Optional<String> neighbour(MemberLayout member, int port) {
        try {
            return OtherClusterPorts.of(member.logFile().resolveSibling("")).owner(port);
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
