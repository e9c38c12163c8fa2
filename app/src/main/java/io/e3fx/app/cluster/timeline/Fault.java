package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.client.admin.ClientFault;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * An injected fault. This record omits the fault's end time, so that two polls of the same fault yield equal records.
 *
 * @param delay the added latency; zero for a partition
 * @param isPartial whether the fault affects only some peers or only one direction
 */
record Fault(Duration delay, boolean isPartial, Optional<ClientFault> client) {

    /**
     * Returns whether the issued command explains this fault: it injects the same fault, and its duration has not yet
     * elapsed.
     */
    boolean isCausedBy(IssuedCommand issued, Instant now) {
        return !isPartial
                && client.isEmpty()
                && switch (issued.command()) {
                    case ClusterCommand.Isolate(String _, Duration duration) ->
                        delay.isZero() && now.isBefore(issued.at().plus(duration));
                    case ClusterCommand.Slow(String _, Duration by, Duration duration) ->
                        delay.equals(by) && now.isBefore(issued.at().plus(duration));
                    default -> false;
                };
    }

    static Fault of(InjectedFault fault) {
        return new Fault(fault.delay(), fault.isOneWay() || !fault.peerIds().isEmpty(), fault.client());
    }
}
