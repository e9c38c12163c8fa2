package io.e3fx.app.cluster.timeline;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;

/** An event in a cluster's history. It happened between {@link #earliest} and {@link #at}. */
sealed interface TimelineEvent {

    /** The time of the event if it is known, and otherwise the time of the poll that first observed it. */
    Instant at();

    /**
     * The earliest time at which the event can have happened. For an event that was detected by polling, this is the
     * start of the last poll before the event.
     */
    default Instant earliest() {
        return at();
    }

    record Elected(Instant earliest, Instant at, String member, OptionalLong term) implements TimelineEvent {}

    record RoleChanged(Instant earliest, Instant at, String member, Role role) implements TimelineEvent {}

    record Removed(Instant earliest, Instant at, String member) implements TimelineEvent {}

    record FaultInjected(Instant earliest, Instant at, String member, Fault fault) implements TimelineEvent {}

    record FaultCleared(Instant earliest, Instant at, String member, Fault fault) implements TimelineEvent {}

    /** The longest time between two acknowledged probes in a failover that was too quick for a {@link WriteGap}. */
    record WritePause(Instant at, Duration atMost) implements TimelineEvent {}

    /**
     * A period in which no write probe was acknowledged. Only a lower and an upper bound of its length are known.
     *
     * @param at when the first unacknowledged probe was sent
     * @param atLeast the lower bound of the gap's length: the time from {@code at} to the start of the last full round
     *     of unacknowledged probes, one to each member
     * @param lastWrite the time of the last acknowledgement before the gap
     * @param until the time of the first acknowledgement after the gap, or of the last probe if the gap's end was not
     *     observed
     * @param hasEnded whether the gap's end was observed
     */
    record WriteGap(Instant at, Duration atLeast, Instant lastWrite, Instant until, boolean hasEnded)
            implements TimelineEvent {

        /** The upper bound of the gap's length. Valid only if {@link #hasEnded}. */
        Duration atMost() {
            return Duration.between(lastWrite, until);
        }
    }
}
