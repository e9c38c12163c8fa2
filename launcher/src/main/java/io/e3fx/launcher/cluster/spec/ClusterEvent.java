package io.e3fx.launcher.cluster.spec;

import io.e3fx.client.transport.Endpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** An event in a local cluster. Members are identified by name. Immutable. */
public sealed interface ClusterEvent {

    enum PortUse {
        CLIENT,
        PEER
    }

    /** A member was assigned its ports, which may differ from the requested ones. */
    record PortsAssigned(String member, MemberPorts ports) implements ClusterEvent {}

    /**
     * A port was in use, so the member uses another one.
     *
     * @param holder the program that uses the requested port, if known
     */
    record PortShifted(String member, PortUse use, int wantedPort, int assignedPort, Optional<String> holder)
            implements ClusterEvent {}

    /**
     * Requested client ports belong to other clusters, running or stopped, so different ports are used.
     *
     * @param wantedPort the first conflicting port
     * @param cluster the name of the cluster that owns that port
     * @param clientPorts the ports that the new cluster or the joining member uses instead
     */
    record PortsOwnedByOtherCluster(int wantedPort, String cluster, List<Integer> clientPorts) implements ClusterEvent {

        public PortsOwnedByOtherCluster {
            clientPorts = List.copyOf(clientPorts);
        }
    }

    record ProcessStarted(String member, long pid) implements ClusterEvent {}

    /** The owner adopted a process that a previous owner had left running. */
    record ProcessFound(String member, long pid) implements ClusterEvent {}

    /** A member responds to requests, but may not have a leader yet. */
    record Listening(String member, Endpoint endpoint) implements ClusterEvent {}

    /** A member is slow to become ready, and the owner is still waiting for it. */
    record StillStarting(String member) implements ClusterEvent {}

    /** A member is connected to a leader and can serve requests. */
    record Ready(String member, Endpoint endpoint) implements ClusterEvent {}

    /** The named member is the leader. Emitted for the first leader and after each leader change. */
    record LeaderKnown(String member) implements ClusterEvent {}

    record Paused(String member) implements ClusterEvent {}

    record Resumed(String member) implements ClusterEvent {}

    /** All traffic between a member and its peers is dropped until the fault expires or is healed. */
    record Isolated(String member, Duration duration) implements ClusterEvent {}

    /** All traffic between a member and its peers is delayed until the fault expires or is healed. */
    record Slowed(String member, Duration latency, Duration duration) implements ClusterEvent {}

    /** A client-facing fault was injected. */
    record Injected(String member, String description) implements ClusterEvent {}

    /** A member's injected faults were cleared. */
    record Healed(String member) implements ClusterEvent {}

    /** A member was added and is about to start. */
    record Added(String member, Endpoint endpoint) implements ClusterEvent {}

    /** A member was removed: its process has exited and its data is deleted. */
    record Removed(String member) implements ClusterEvent {}

    /** A member was removed and its data deleted. It is about to rejoin as a new member. */
    record Wiped(String member) implements ClusterEvent {}

    /**
     * A membership change that was interrupted by a crash could not be completed.
     *
     * @param problem the cause and a suggested fix, for the user
     */
    record ChangeUnfinished(String member, String problem) implements ClusterEvent {}

    /** A member's process exited on request. */
    record Stopped(String member) implements ClusterEvent {}

    /**
     * A member's process exited unexpectedly, was killed by {@code ClusterCommand.Kill}, or could not be started.
     *
     * @param exitCode the exit status; absent if another owner started the process
     * @param lastLogLines the last lines of the process's output
     */
    record Died(String member, OptionalInt exitCode, List<String> lastLogLines) implements ClusterEvent {
        public Died {
            lastLogLines = List.copyOf(lastLogLines);
        }
    }

    /** A member exited because the disk is full. The owner restarts it when space is available. */
    record WaitingForSpace(String member, Path folder) implements ClusterEvent {}
}
