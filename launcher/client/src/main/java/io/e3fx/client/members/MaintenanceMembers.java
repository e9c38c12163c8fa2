package io.e3fx.client.members;

import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.members.ObservedMember.ObservedState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Selects the members for maintenance operations. It skips unresponsive members, learners (which reject maintenance
 * requests), and members without a leader (which return stale data). Immutable.
 */
public record MaintenanceMembers(ObservedCluster cluster) {

    /**
     * Returns the voters that are connected to the leader, followed by the leader itself. The leader comes last,
     * because maintenance may block it and thereby stall the whole cluster.
     */
    public List<ObservedMember> ready() {
        return cluster.voters().stream()
                .filter(member -> member.observedState().isConnected())
                .sorted(Comparator.comparing(member -> member.observedState() == ObservedState.LEADER))
                .toList();
    }

    /** Whether any member has reported its status to this user. */
    public boolean hasStatus() {
        return cluster.members().stream().anyMatch(member -> member.status().isPresent());
    }

    /** Whether any member is up but has no status, which means that the user may not call Status. */
    public boolean isDenied() {
        return cluster.members().stream()
                .anyMatch(member ->
                        member.observedState().isUp() && member.status().isEmpty());
    }

    /** Whether the user's roles are why the status is denied, rather than a login that is not possible. */
    public boolean lacksRole() {
        return isDenied() && !cluster.isAnonymous();
    }

    public List<Alarm> alarms() {
        return cluster.members().stream()
                .flatMap(member -> member.status().stream())
                .flatMap(status -> status.alarms().stream())
                .distinct()
                .toList();
    }

    /** All members that are not {@link #ready}. */
    public List<ObservedMember> skipped() {
        List<ObservedMember> ready = ready();
        return cluster.members().stream()
                .filter(member -> !ready.contains(member))
                .toList();
    }

    /**
     * Returns the voters that are not ready for maintenance. Omits voters that have never started, because they have no
     * database.
     */
    public List<ObservedMember> missingVoters() {
        return skipped().stream()
                .filter(member -> !member.isLearner() && member.observedState() != ObservedState.UNSTARTED)
                .toList();
    }

    /** The members that leadership can be transferred to; empty if no leader responds. */
    public List<ObservedMember> leaderCandidates() {
        Optional<ObservedMember> leader = cluster.leader();
        return ready().stream()
                .filter(member -> leader.isPresent() && !leader.get().equals(member))
                .toList();
    }

    /**
     * Returns the members from which a snapshot can be requested, in order of preference. Without a quorum, these are
     * all responding voters, highest revision first.
     */
    public List<ObservedMember> snapshotSources(boolean hasQuorum) {
        if (hasQuorum && !ready().isEmpty()) {
            return ready();
        }
        return cluster.voters().stream()
                .filter(member -> member.observedState().isUp())
                .sorted(Comparator.comparingLong(member -> -member.etcdIndex().orElse(0)))
                .toList();
    }
}
