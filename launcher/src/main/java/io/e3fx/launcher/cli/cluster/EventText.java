package io.e3fx.launcher.cli.cluster;

import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import io.e3fx.launcher.cluster.spec.TimeSpan;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** Turns the events of a cluster into lines for the user. */
final class EventText {

    private EventText() {}

    static String of(ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.PortsAssigned(var member, var ports) -> member + ": " + ports(ports);
            case ClusterEvent.PortShifted e ->
                e.member()
                        + ": port "
                        + e.wantedPort()
                        + e.holder().map(by -> " is in use by " + by).orElse(" is in use")
                        + switch (e.use()) {
                            case CLIENT -> "; using client port " + e.assignedPort() + " until it is free";
                            case PEER -> "; using peer port " + e.assignedPort() + " from now on";
                        };
            case ClusterEvent.PortsOwnedByOtherCluster(var wanted, var cluster, var clientPorts) ->
                "port " + wanted + " belongs to cluster " + cluster + "; this cluster's client ports: "
                        + clientPorts.stream().map(String::valueOf).collect(Collectors.joining(", "));
            case ClusterEvent.ProcessStarted(var member, var pid) -> member + ": started, PID " + pid;
            case ClusterEvent.ProcessFound(var member, var pid) -> member + ": already running, PID " + pid;
            case ClusterEvent.Listening(var member, var endpoint) -> member + ": listening at " + endpoint;
            case ClusterEvent.Ready(var member, var endpoint) -> member + ": ready at " + endpoint;
            case ClusterEvent.LeaderKnown(var member) -> member + " is the leader";
            case ClusterEvent.Stopped(var member) -> member + ": stopped";
            case ClusterEvent.Paused(var member) -> member + ": paused";
            case ClusterEvent.Resumed(var member) -> member + ": resumed";
            case ClusterEvent.Isolated(var member, var duration) ->
                member + ": isolated for " + TimeSpan.format(duration);
            case ClusterEvent.Slowed(var member, var by, var duration) ->
                member + ": slowed by " + TimeSpan.format(by) + " for " + TimeSpan.format(duration);
            case ClusterEvent.Added(var member, var endpoint) -> member + ": added, will listen at " + endpoint;
            case ClusterEvent.Removed(var member) -> member + ": removed, data deleted";
            case ClusterEvent.Wiped(var member) -> member + ": wiped, rejoining as a new member";
            case ClusterEvent.ChangeUnfinished(var member, var problem) -> member + ": " + problem;
            case ClusterEvent.Injected(var member, var description) -> member + ": " + description;
            case ClusterEvent.Healed(var member) -> member + ": healed";
            case ClusterEvent.WaitingForSpace(var member, var folder) ->
                member + " needs 64 MiB of free space in " + folder
                        + "; it restarts once space is available, if this command is still running";
            case ClusterEvent.StillStarting(var member) -> member + ": not ready yet, still waiting";
            case ClusterEvent.Died(var member, var exitCode, var lastLogLines) ->
                new ProcessState.Failed(exitCode, lastLogLines).message(member);
        };
    }

    static String ports(MemberPorts ports) {
        return "client port " + ports.clientPort() + ", peer port " + ports.peerPort();
    }

    /** Returns the suffix " with status N", or an empty string if the exit status is unknown. */
    static String withStatus(OptionalInt exitCode) {
        return exitCode.isPresent() ? " with status " + exitCode.getAsInt() : "";
    }
}
