package io.e3fx.launcher.cluster;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.NotRunningException;
import io.e3fx.launcher.cluster.spec.Quorum;
import java.nio.file.Files;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of a cluster at one moment, as any process can observe it. Immutable.
 *
 * @param ownerPid the PID of the owner process, if known
 * @param members in the order in which they were added
 */
public record ClusterStatus(
        ClusterLayout layout, Ownership ownership, OptionalLong ownerPid, List<ObservedMember> members) {

    /** Whether a cluster has an owner process, which determines the lifetime of its members. */
    public enum Ownership {
        /** A process owns the cluster. The members stop when that process exits, unless the cluster is detached. */
        OWNED,
        /** There is no owner, and the members keep running without one. */
        DETACHED,
        /**
         * There is no owner, and the cluster is not detached. Any members that are still running have only just lost
         * their owner.
         */
        NONE
    }

    /**
     * A member's layout and the state of its process.
     *
     * @param lastFault the last Stop, Kill, Pause, Isolate or Slow, whoever issued it; empty if the member has since been
     *     started, resumed or healed
     */
    public record ObservedMember(MemberLayout member, ProcessState state, Optional<IssuedCommand> lastFault) {
        public ObservedMember(MemberLayout member, ProcessState state) {
            this(member, state, Optional.empty());
        }

        /** Whether this is a learner that is being added or started. The cluster is complete without it. */
        public boolean isStartingLearner() {
            boolean isBeingAdded = state instanceof ProcessState.Stopped && !Files.exists(member.dataDirectory());
            return member.isLearner() && (isBeingAdded || state instanceof ProcessState.Starting);
        }
    }

    public ClusterStatus {
        members = List.copyOf(members);
    }

    /** Whether any member has a process. */
    public boolean isRunning() {
        return members.stream().anyMatch(member -> member.state().processId().isPresent());
    }

    /** Fails unless {@link #isRunning()}. */
    public void requireRunning() throws NotRunningException {
        if (!isRunning()) {
            throw new NotRunningException(layout.name());
        }
    }

    /**
     * Whether the cluster has stopped because its members crashed. This needs an exit status or a cause, because a reboot
     * also ends the members of a detached cluster. A member that had failed before a {@code down} does not count.
     */
    public boolean hasCrashed() {
        int crashed = 0;
        boolean hasCause = false;
        for (ObservedMember member : startable()) {
            if (member.state() instanceof ProcessState.Failed failed) {
                boolean isExplained = failed.failureMessage().isPresent();
                hasCause |= isExplained;
                if (isExplained || failed.exitCode().isPresent()) {
                    crashed++;
                }
            }
        }
        boolean shouldBeRunning = ownership != Ownership.NONE;
        boolean haveAllCrashed = crashed > 0 && crashed == startable().size();
        return !isRunning() && (haveAllCrashed || (shouldBeRunning && hasCause));
    }

    /** Returns the members without those that could not be started, for example because of a busy port. */
    public List<ObservedMember> startable() {
        return members.stream()
                .filter(member -> !(member.state() instanceof ProcessState.Failed failed) || failed.wasStarted())
                .toList();
    }

    /** Returns the state of the quorum, counting only running, unpaused members as available. */
    public Quorum quorum() {
        return layout.quorum(awake().stream().map(MemberLayout::name).toList());
    }

    /** Returns the members that are running and not paused. */
    public List<MemberLayout> awake() {
        return members.stream()
                .filter(observed -> observed.state() instanceof ProcessState.Up)
                .map(ObservedMember::member)
                .toList();
    }

    /** Returns the client endpoints of the members that are {@link #awake()}. */
    public List<Endpoint> awakeEndpoints() {
        return awake().stream().map(MemberLayout::endpoint).toList();
    }

    /** Returns the named member, or throws {@link NoSuchElementException} with a message for the user. */
    ObservedMember require(String name) {
        return member(name)
                .orElseThrow(() -> new NoSuchElementException("unknown member " + name + ": the members are "
                        + String.join(
                                ", ",
                                members.stream().map(one -> one.member().name()).toList())));
    }

    public Optional<ObservedMember> member(String name) {
        return members.stream()
                .filter(observed -> observed.member().name().equals(name))
                .findFirst();
    }
}
