package io.e3fx.app.cluster.timeline;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;

/** An event in a cluster's history. It happened between {@link #earliest} and {@link #at}. */
sealed interface TimelineEvent {

    /** The time of the event if it is known, and otherwise the time of the poll that first observed it. */
    Instant at();

    /** The earliest possible time of the event. If only a poll revealed it, this is the previous poll's time. */
    default Instant earliest() {
        return at();
    }

    record Elected(Instant earliest, Instant at, String member, OptionalLong term) implements TimelineEvent {}

    record RoleChanged(Instant earliest, Instant at, String member, Role role) implements TimelineEvent {}

    record Removed(Instant at, String member) implements TimelineEvent {}

    record FaultInjected(Instant at, String member, Fault fault) implements TimelineEvent {}

    record FaultCleared(Instant at, String member, Fault fault) implements TimelineEvent {}

    /**
     * A period in which no write probe was acknowledged. Only a lower and an upper bound of its length are known.
     *
     * @param at when the first unacknowledged probe was sent
     * @param atLeast the lower bound: the time, counted from {@code at}, during which no member acknowledged a probe
     * @param lastWrite the last acknowledgement before the gap
     * @param until the first acknowledgement after the gap, or the last probe if the end was not observed
     * @param hasEnded whether the end was observed
     */
    record WriteGap(Instant at, Duration atLeast, Instant lastWrite, Instant until, boolean hasEnded)
            implements TimelineEvent {

        /** The upper bound of the gap's length. Valid only if {@link #hasEnded}. */
        Duration atMost() {
            return Duration.between(lastWrite, until);
        }
    }
}
