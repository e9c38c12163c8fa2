package io.e3fx.app.cluster.timeline;

import java.time.Duration;
import java.time.Instant;

/** An event of the write probe. Probes may overlap, and are sent to the members in turn. */
sealed interface ProbeEvent {

    record Sent(Instant at, int endpointCount) implements ProbeEvent {}

    record Acknowledged(Instant at, Duration latency) implements ProbeEvent {}

    /** Probing stopped, or the computer slept: nothing is known until the next acknowledgement. */
    record Interrupted() implements ProbeEvent {}
}
