package io.e3fx.node.faults;

import java.util.Optional;

/**
 * The fault injection controls of a member that was started with {@code --fault-injection}.
 *
 * @param traffic the faults in peer traffic
 * @param clock the clock that timestamps requests
 * @param countdowns present if the member belongs to a local cluster
 */
public record FaultInjection(
        Faults traffic, ClientFaults clients, ShiftedClock clock, Optional<SharedCountdowns> countdowns) {}
