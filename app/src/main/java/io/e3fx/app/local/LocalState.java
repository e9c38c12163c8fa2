package io.e3fx.app.local;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.ClusterSummary;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A local cluster as its files and processes show it, whoever has started it. Immutable. */
public sealed interface LocalState {

    /** The cluster does not exist, or has not been read yet. */
    record Absent() implements LocalState {}

    /** The cluster file is unreadable, so the cluster can only be deleted. */
    record Corrupt() implements LocalState {}

    /**
     * An existing cluster.
     *
     * @param connection has the current endpoints, certificates and password; empty if the secrets are unreadable
     * @param obstacle why the app cannot connect, even if the members are running
     * @param keepsRunning the cluster's own setting, if it has one
     * @param needsSeed whether the import of the seed is unfinished
     * @param movedPorts the client ports that the running members have left to other programs
     */
    record Present(
            ClusterStatus observed,
            ClusterSummary summary,
            Optional<ConnectionSettings> connection,
            Optional<String> obstacle,
            Optional<Boolean> keepsRunning,
            boolean needsSeed,
            boolean isDiskFull,
            List<ClusterEvent.PortShifted> movedPorts)
            implements LocalState {

        /** Whether the members end with another process, such as {@code e3fx up} in a terminal. */
        boolean endsWithOtherProcess() {
            return !summary.isDetached()
                    && summary.ownerPid().stream()
                            .anyMatch(pid -> pid != ProcessHandle.current().pid());
        }
    }

    default Optional<ClusterStatus> status() {
        return this instanceof Present present ? Optional.of(present.observed()) : Optional.empty();
    }

    default Optional<ConnectionSettings> connection() {
        return Optional.empty();
    }

    default Optional<String> obstacle() {
        return Optional.empty();
    }

    default Optional<Boolean> keepsRunning() {
        return Optional.empty();
    }

    default boolean isDiskFull() {
        return false;
    }

    default boolean exists() {
        return !(this instanceof Absent);
    }

    /** Whether any member has a process. */
    default boolean isRunning() {
        return status().filter(ClusterStatus::isRunning).isPresent();
    }

    default boolean hasCrashed() {
        return status().filter(ClusterStatus::hasCrashed).isPresent();
    }

    /** Whether members are running, have their seed and auth, and are not about to exit. */
    default boolean acceptsClients() {
        return isRunning() && obstacle().isEmpty() && !is(ClusterSummary.Condition.STOPPING);
    }

    default boolean is(ClusterSummary.Condition condition) {
        return this instanceof Present present && present.summary().condition() == condition;
    }

    default List<ClusterStatus.ObservedMember> members() {
        return status().map(ClusterStatus::members).orElse(List.of());
    }

    default Optional<ClusterStatus.ObservedMember> member(String name) {
        return status().flatMap(status -> status.member(name));
    }

    /** The names of the former members whose data is still on disk. */
    default List<String> removedMembers() {
        return status().stream()
                .flatMap(status -> status.layout().removed().stream())
                .map(MemberLayout::name)
                .toList();
    }

    default ClusterSettings settings() {
        return status().map(status -> status.layout().settings()).orElse(ClusterSettings.NONE);
    }

    /** The client endpoints of all members, or those that a new cluster prefers. */
    default List<Endpoint> endpoints() {
        return status().map(status -> status.layout().endpoints())
                .orElseGet(() -> ClusterSpec.defaultPorts().values().stream()
                        .map(MemberPorts::endpoint)
                        .toList());
    }

    /** The client endpoints. While the cluster runs, they omit those that another program holds. */
    default List<Endpoint> connectionEndpoints() {
        if (this instanceof Present && !isRunning()) {
            return endpoints();
        }
        return connection().map(ConnectionSettings::endpoints).orElse(List.of());
    }

    /** The client endpoint of the first member that is up. */
    default Optional<Endpoint> runningEndpoint() {
        return members().stream()
                .filter(observed -> observed.state() instanceof ProcessState.Up)
                .map(observed -> observed.member().endpoint())
                .findFirst();
    }

    /** The commands that make every member run. Resuming comes first, because a start waits for a quorum. */
    default List<ClusterCommand> startCommands() {
        List<ClusterCommand> commands = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (ClusterStatus.ObservedMember observed : members()) {
            if (observed.state() instanceof ProcessState.Paused) {
                commands.add(new ClusterCommand.Resume(observed.member().name()));
            } else if (observed.state().processId().isEmpty()) {
                missing.add(observed.member().name());
            }
        }
        if (!missing.isEmpty()) {
            commands.add(new ClusterCommand.Start(missing));
        }
        return commands;
    }
}
