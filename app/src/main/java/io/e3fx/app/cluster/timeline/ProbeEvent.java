package io.e3fx.app.cluster.timeline;

import java.time.Duration;
import java.time.Instant;

/**
 * An event of the write probe, which checks whether the cluster accepts writes. Probes go to the members in turn, and
 * several may be in flight.
 */
sealed interface ProbeEvent {

    record Sent(Instant at, int endpointCount) implements ProbeEvent {}

    /** A poll has found no quorum, so the cluster is the reason if the next probes fail. */
    record NoQuorum(Instant at) implements ProbeEvent {}

    record Acknowledged(Instant at, Duration latency) implements ProbeEvent {}

    /** A probe was acknowledged at this time, and a fault was injected only afterwards. */
    record BeforeFault(Instant at) implements ProbeEvent {}

    /**
     * Probing stopped, or the computer slept. Until the next probe is acknowledged, it is unknown whether the cluster
     * accepts writes.
     */
    record Interrupted() implements ProbeEvent {}
}
