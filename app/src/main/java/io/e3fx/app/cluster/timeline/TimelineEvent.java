package io.e3fx.app.cluster.timeline;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;

/** Something that happened to a cluster. Except for a gap, its time is that of the poll that first saw it. */
sealed interface TimelineEvent {

    Instant at();

    record Elected(Instant at, String member, OptionalLong term) implements TimelineEvent {}

    record RoleChanged(Instant at, String member, Role role) implements TimelineEvent {}

    record Removed(Instant at, String member) implements TimelineEvent {}

    record FaultInjected(Instant at, String member, Fault fault) implements TimelineEvent {}

    record FaultCleared(Instant at, String member, Fault fault) implements TimelineEvent {}

    /**
     * A period in which no write probe was acknowledged. Its true length lies between two bounds.
     *
     * @param at when the first unacknowledged probe was sent
     * @param atLeast for how long after that every member was still tried without a response
     * @param lastWrite the acknowledgement before the gap
     * @param until the acknowledgement after the gap, or the last probe if the end was not seen
     * @param hasEnded whether the end was seen
     */
    record WriteGap(Instant at, Duration atLeast, Instant lastWrite, Instant until, boolean hasEnded)
            implements TimelineEvent {

        /** The upper bound, if it {@link #hasEnded}. */
        Duration atMost() {
            return Duration.between(lastWrite, until);
        }
    }
}
