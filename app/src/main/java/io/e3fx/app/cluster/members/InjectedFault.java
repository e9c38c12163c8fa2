package io.e3fx.app.cluster.members;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A network fault that was injected into a local member.
 *
 * @param member the member's name
 * @param peerIds the IDs of the peers whose links to the member are affected; empty means all peers
 * @param isOneWay whether only the calls in one direction are affected
 * @param delay the added latency; zero for a partition
 * @param endsAt when the fault heals automatically
 */
public record InjectedFault(
        String member, Kind kind, List<String> peerIds, boolean isOneWay, Duration delay, Instant endsAt) {

    public enum Kind {
        /** Messages are dropped or rejected. */
        PARTITION,
        /** Messages arrive late. */
        DELAY
    }

    public InjectedFault {
        peerIds = List.copyOf(peerIds);
    }

    /** Whether this fault cuts the member off from all its peers. */
    public boolean isolates() {
        return kind == Kind.PARTITION && peerIds.isEmpty() && !isOneWay;
    }

    /** Whether this fault affects the link to the given peer. */
    public boolean affects(String peerId) {
        return peerIds.isEmpty() || peerIds.contains(peerId);
    }
}
