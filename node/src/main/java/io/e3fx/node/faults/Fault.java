package io.e3fx.node.faults;

import io.e3fx.node.cluster.MemberId;
import java.util.Optional;
import java.util.Set;

/**
 * A fault injected into peer traffic.
 *
 * @param peer the affected peer; empty for all peers
 * @param directions must not be empty
 */
public record Fault(Optional<MemberId> peer, Set<Direction> directions, Effect effect) {
    public Fault {
        directions = Set.copyOf(directions);
        if (directions.isEmpty()) {
            throw new IllegalArgumentException("a fault requires a direction");
        }
    }

    boolean appliesTo(Optional<MemberId> other, Direction direction) {
        return directions.contains(direction) && (peer.isEmpty() || peer.equals(other));
    }
}
