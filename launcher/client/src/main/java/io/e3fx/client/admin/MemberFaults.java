package io.e3fx.client.admin;

import java.time.Duration;
import java.util.List;

/**
 * The faults injected into a member. Immutable.
 *
 * @param faults in the order of injection
 * @param clockShift the positive or negative clock offset; zero if none
 */
public record MemberFaults(List<MemberFault> faults, Duration clockShift) {

    public MemberFaults {
        faults = List.copyOf(faults);
    }

    /** Whether there is neither a fault nor a clock shift. */
    public boolean isNone() {
        return faults.isEmpty() && clockShift.isZero();
    }
}
