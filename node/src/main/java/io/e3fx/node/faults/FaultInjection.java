package io.e3fx.node.faults;

/**
 * The fault injection controls of a member that was started with {@code --fault-injection}.
 *
 * @param traffic the faults in peer traffic
 * @param clock the clock that timestamps requests
 */
public record FaultInjection(Faults traffic, ClientFaults clients, ShiftedClock clock) {}
