package io.e3fx.app.local;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.util.List;

/** The progress of a local cluster's start, with a step for each member. Immutable. */
record StartProgress(List<Step> steps) {

    enum State {
        IN_PROGRESS,
        DONE,
        FAILED
    }

    record Step(String member, Endpoint endpoint, State state) {}

    StartProgress {
        steps = List.copyOf(steps);
    }

    static StartProgress of(List<MemberLayout> members) {
        return new StartProgress(members.stream()
                .map(member -> new Step(member.name(), member.endpoint(), State.IN_PROGRESS))
                .toList());
    }

    /** Returns the progress after the event. */
    StartProgress after(ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.PortsAssigned _,
                    ClusterEvent.PortShifted _,
                    ClusterEvent.PortsOwnedByOtherCluster _,
                    ClusterEvent.Paused _,
                    ClusterEvent.Resumed _,
                    ClusterEvent.Isolated _,
                    ClusterEvent.Slowed _,
                    ClusterEvent.Injected _,
                    ClusterEvent.Healed _,
                    ClusterEvent.StillStarting _,
                    ClusterEvent.Added _,
                    ClusterEvent.Removed _,
                    ClusterEvent.Wiped _,
                    ClusterEvent.ChangeUnfinished _,
                    ClusterEvent.WaitingForSpace _,
                    ClusterEvent.ProcessFound _,
                    ClusterEvent.Listening _,
                    ClusterEvent.LeaderKnown _ -> this;
            case ClusterEvent.ProcessStarted started -> with(started.member(), State.IN_PROGRESS);
            case ClusterEvent.Ready ready -> with(ready.member(), State.DONE);
            case ClusterEvent.Stopped stopped -> with(stopped.member(), State.FAILED);
            case ClusterEvent.Died died -> with(died.member(), State.FAILED);
        };
    }

    private StartProgress with(String member, State state) {
        return new StartProgress(steps.stream()
                .map(step -> step.member().equals(member) ? new Step(member, step.endpoint(), state) : step)
                .toList());
    }
}
