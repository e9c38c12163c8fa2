package io.e3fx.client.admin;

import java.time.Duration;
import java.util.Optional;

/**
 * An injected network fault between a member and its peers, which expires automatically. Immutable.
 *
 * @param peerId the affected peer; absent for all peers
 * @param remaining the time until the fault expires
 */
public record MemberFault(Effect effect, Optional<String> peerId, Direction direction, Duration remaining) {

    /** The effect on calls between members. */
    public sealed interface Effect {
        /** Messages are lost. */
        record Drop() implements Effect {}

        /** Calls fail at once. */
        record Refuse() implements Effect {}

        /**
         * Messages are delayed.
         *
         * @param duration from 1 ms to 1 min
         */
        record Delay(Duration duration) implements Effect {}
    }

    public enum Direction {
        /** Calls from peers to the member. */
        IN,
        /** Calls from the member to its peers. */
        OUT,
        BOTH
    }

    /** Whether the fault affects all peers in both directions. */
    public boolean isTotal() {
        return peerId.isEmpty() && direction == Direction.BOTH;
    }
}
