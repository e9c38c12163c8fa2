package io.e3fx.app.cluster.members;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A network fault that was injected into a local member.
 *
 * @param member the name of that member
 * @param peerIds the IDs of the members whose links to it are affected; empty: all
 * @param isOneWay whether only the calls in one direction are affected
 * @param delay the added latency; zero for a partition
 * @param endsAt when it heals automatically
 */
public record InjectedFault(
        String member, Kind kind, List<String> peerIds, boolean isOneWay, Duration delay, Instant endsAt) {

    /** What happens to messages. */
    public enum Kind {
        /** Messages are dropped or rejected. */
        PARTITION,
        /** Messages arrive late. */
        DELAY
    }

    public InjectedFault {
        peerIds = List.copyOf(peerIds);
    }

    /** Whether it cuts the member off from all others. */
    public boolean isolates() {
        return kind == Kind.PARTITION && peerIds.isEmpty() && !isOneWay;
    }

    /** Whether it affects the link to the member with this ID. */
    public boolean affects(String peerId) {
        return peerIds.isEmpty() || peerIds.contains(peerId);
    }
}
