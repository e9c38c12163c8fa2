package io.e3fx.client.admin;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The faults injected into a member. Immutable.
 *
 * @param faults the faults in peer traffic, in the order of injection
 * @param clockShift the positive or negative clock offset; zero if none
 */
public record MemberFaults(
        List<MemberFault> faults, Duration clockShift, List<Active> clientFaults, List<Past> pastFaults) {
    public record Active(ClientFault fault, Duration remaining) {}

    /** A one-time fault, such as a compaction, that was injected recently. */
    public record Past(ClientFault fault, Instant at) {}

    public MemberFaults {
        faults = List.copyOf(faults);
        clientFaults = List.copyOf(clientFaults);
        pastFaults = List.copyOf(pastFaults);
    }

    /** Whether there is neither a fault nor a clock shift. */
    public boolean hasNoActiveFaults() {
        return faults.isEmpty() && clientFaults.isEmpty() && clockShift.isZero();
    }
}
