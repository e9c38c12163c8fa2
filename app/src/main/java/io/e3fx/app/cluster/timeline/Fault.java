package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.members.InjectedFault;
import java.time.Duration;

/**
 * An injected fault. The end time is omitted, so that the same fault compares equal across polls.
 *
 * @param delay the added latency; zero for a partition
 * @param isPartial whether some links or directions are unaffected
 */
record Fault(Duration delay, boolean isPartial) {

    static Fault of(InjectedFault fault) {
        return new Fault(fault.delay(), fault.isOneWay() || !fault.peerIds().isEmpty());
    }
}
