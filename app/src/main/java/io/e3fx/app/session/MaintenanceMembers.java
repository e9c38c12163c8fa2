package io.e3fx.app.session;

import io.e3fx.app.session.MemberView.Standing;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the members for every maintenance operation. A learner rejects these requests, and a member without a leader
 * responds with old data, so both are skipped like those that do not respond. Immutable.
 */
public record MaintenanceMembers(ClusterView cluster) {

    /** The voters that are connected to the leader. The leader is last, because maintenance may block a member. */
    public List<MemberView> ready() {
        return cluster.voters().stream()
                .filter(member -> member.standing().isInTouch())
                .sorted(Comparator.comparing(member -> member.standing() == Standing.LEADER))
                .toList();
    }

    /** All members that are not {@link #ready}. */
    public List<MemberView> skipped() {
        List<MemberView> ready = ready();
        return cluster.members().stream()
                .filter(member -> !ready.contains(member))
                .toList();
    }

    /** The skipped voters that have a database. */
    public List<MemberView> missingVoters() {
        return skipped().stream()
                .filter(member -> !member.isLearner() && member.standing() != Standing.UNSTARTED)
                .toList();
    }

    /** The members that can take over from the leader; none without a leader that responds. */
    public List<MemberView> leaderCandidates() {
        Optional<MemberView> leader = cluster.leader();
        return ready().stream()
                .filter(member -> leader.isPresent() && !leader.get().equals(member))
                .toList();
    }

    /**
     * The members to try for a snapshot, best first. Without quorum these are all voters that respond, by their revision.
     */
    public List<MemberView> snapshotSources(boolean hasQuorum) {
        if (hasQuorum && !ready().isEmpty()) {
            return ready();
        }
        return cluster.voters().stream()
                .filter(member -> member.standing().isUp())
                .sorted(Comparator.comparingLong(member -> -member.etcdIndex().orElse(0)))
                .toList();
    }
}
