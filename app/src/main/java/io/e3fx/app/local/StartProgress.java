package io.e3fx.app.local;

import io.e3fx.launcher.cluster.spec.ClusterEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** The progress of a local cluster's startup, as a list of steps. Immutable. */
public record StartProgress(List<Step> steps) {

    public enum State {
        WAITING,
        IN_PROGRESS,
        DONE,
        FAILED
    }

    public sealed interface Subject {
        /** Assigning the folder and ports. */
        record Preparation() implements Subject {}

        /** Starting a member and waiting until it is ready. */
        record Member(String name) implements Subject {}

        /** Electing a leader. */
        record Leader() implements Subject {}
    }

    /**
     * One step of the startup.
     *
     * @param details extra information, such as the port or the leader's name; may be empty
     */
    public record Step(Subject subject, State state, String details) {}

    public StartProgress {
        steps = List.copyOf(steps);
    }

    public static StartProgress initial() {
        return new StartProgress(List.of(new Step(new Subject.Preparation(), State.IN_PROGRESS, "")));
    }

    /** Completes the preparation step, and adds steps for the members and the election. */
    public StartProgress prepared(List<String> members, String ports) {
        List<Step> next = new ArrayList<>();
        next.add(new Step(new Subject.Preparation(), State.DONE, ports));
        members.forEach(name -> next.add(new Step(new Subject.Member(name), State.WAITING, "")));
        next.add(new Step(new Subject.Leader(), State.WAITING, ""));
        return new StartProgress(next);
    }

    /** Returns the progress after the event. */
    public StartProgress after(ClusterEvent event) {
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
                    ClusterEvent.WaitingForSpace _ -> this;
            case ClusterEvent.ProcessStarted started -> processStarted(started.member());
            case ClusterEvent.ProcessFound found -> processStarted(found.member());
            case ClusterEvent.Listening(var member, var endpoint) ->
                withState(new Subject.Member(member), State.IN_PROGRESS, endpoint.toString())
                        .change(
                                new Subject.Leader(),
                                step -> step.state() == State.WAITING
                                        ? new Step(step.subject(), State.IN_PROGRESS, "")
                                        : step);
            case ClusterEvent.Ready(var member, var endpoint) ->
                withState(new Subject.Member(member), State.DONE, endpoint.toString());
            case ClusterEvent.LeaderKnown(var member) -> withState(new Subject.Leader(), State.DONE, member);
            case ClusterEvent.Stopped(var member) -> withState(new Subject.Member(member), State.WAITING, "");
            case ClusterEvent.Died(var member, var _, var lastLogLines) ->
                withState(new Subject.Member(member), State.FAILED, lastLine(lastLogLines));
        };
    }

    private StartProgress processStarted(String member) {
        return withState(new Subject.Member(member), State.IN_PROGRESS, "");
    }

    private StartProgress withState(Subject subject, State state, String details) {
        return change(subject, step -> new Step(step.subject(), state, details));
    }

    /** Marks all running steps as failed. */
    public StartProgress failed() {
        return new StartProgress(steps.stream()
                .map(step -> step.state() == State.IN_PROGRESS
                        ? new Step(step.subject(), State.FAILED, step.details())
                        : step)
                .toList());
    }

    private StartProgress change(Subject subject, UnaryOperator<Step> change) {
        return new StartProgress(steps.stream()
                .map(step -> step.subject().equals(subject) ? change.apply(step) : step)
                .toList());
    }

    private static String lastLine(List<String> lines) {
        return lines.isEmpty() ? "" : lines.getLast();
    }
}
