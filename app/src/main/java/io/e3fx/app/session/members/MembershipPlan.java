package io.e3fx.app.session.members;

import io.e3fx.client.cluster.MemberChange;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a membership change would do to the quorum, and whether it may be made.
 *
 * @param moved the IDs of voters that have not restarted since one of their peer URLs was removed. They look healthy,
 *     but may depend on connections that cannot be reopened.
 * @param stalled the IDs of members that report a leader, but have failed a linearizable read
 */
public record MembershipPlan(MemberChange change, ObservedCluster cluster, Set<String> moved, Set<String> stalled) {

    /**
     * The number of voters, and how many of them are healthy. A voter whose state is unknown does not count as healthy.
     */
    public record Quorum(int voters, int healthy) {
        public int size() {
            return voters / 2 + 1;
        }

        /** How many more voters may fail; negative without a quorum. */
        public int tolerance() {
            return healthy - size();
        }

        private Quorum plus(int moreVoters, int moreHealthy) {
            return new Quorum(voters + moreVoters, healthy + moreHealthy);
        }
    }

    /** The reasons why a change may not be made. The first reason that applies is reported. */
    public enum Obstacle {
        PROXY,
        NO_QUORUM,
        NOT_MEMBER,
        LEARNER_URLS,
        URL_IN_USE,
        NOT_LEARNER,
        LEARNER_DOWN,
        LAST_VOTER,
        NEEDS_LEARNER,
        LOSES_QUORUM
    }

    public Optional<ObservedMember> target() {
        return cluster.members().stream()
                .filter(member -> member.id().equals(change.id()))
                .findFirst();
    }

    public Quorum before() {
        return new Quorum(cluster.voters().size(), (int)
                cluster.voters().stream().filter(this::countsTowardQuorum).count());
    }

    /**
     * Returns the quorum after the change. A newly added voter counts as down. A voter also counts as down if the
     * change removes one of its peer URLs, because the other voters may depend on that URL.
     */
    public Quorum after() {
        Quorum now = before();
        int healthy = targetIs(this::countsTowardQuorum) ? 1 : 0;
        boolean isVoter = targetIs(member -> !member.isLearner());
        return switch (change) {
            case MemberChange.Add add -> add.isLearner() ? now : now.plus(1, 0);
            case MemberChange.Promote _ -> targetIs(ObservedMember::isLearner) ? now.plus(1, healthy) : now;
            case MemberChange.Remove _ -> isVoter ? now.plus(-1, -healthy) : now;
            case MemberChange.Update _ -> isVoter && now.voters() > 1 && dropsUrl() ? now.plus(0, -healthy) : now;
        };
    }

    public Optional<Obstacle> obstacle() {
        return Stream.of(Obstacle.values()).filter(this::applies).findFirst();
    }

    /** Returns the healthy voters to which the change can be sent: the leader first, and the affected member last. */
    public List<ObservedMember> receivers() {
        return cluster.voters().stream()
                .filter(member -> member.observedState().isConnected() && isHealthy(member))
                .sorted(Comparator.comparing(
                                (ObservedMember member) -> member.id().equals(change.id()))
                        .thenComparing(member -> !member.isLeader()))
                .toList();
    }

    /** Whether the change needs more {@linkplain VoterCheck evidence} than the last poll provides. */
    public boolean needsEvidence() {
        return !isSafeWith(
                cluster.reportedLeader().map(leader -> Set.of(leader.id())).orElse(Set.of()));
    }

    /**
     * Whether a removal keeps the quorum even if only the given members are known to be able to vote. In the worst case,
     * all other healthy voters are learners, and all failed ones are real voters. Other changes need no evidence.
     */
    boolean isSafeWith(Set<String> verifiedIds) {
        if (!(change instanceof MemberChange.Remove)
                || targetIs(ObservedMember::isLearner)
                || LearnerDefect.isE3fx(cluster)) {
            return true;
        }
        // The current quorum does not depend on an absent voter.
        return removesAbsentVoter()
                ? verifiedIds.stream().anyMatch(id -> !id.equals(change.id()))
                : healthyRemainingVoters().stream()
                                .filter(member -> verifiedIds.contains(member.id()))
                                .count()
                        > after().voters() - after().healthy();
    }

    List<ObservedMember> healthyRemainingVoters() {
        return cluster.voters().stream()
                .filter(member -> !member.id().equals(change.id()) && countsTowardQuorum(member))
                .toList();
    }

    /** The remaining voters that respond and could take over the leadership. */
    List<ObservedMember> successors() {
        return healthyRemainingVoters().stream()
                .filter(member -> member.observedState().isConnected())
                .toList();
    }

    private boolean removesAbsentVoter() {
        return change instanceof MemberChange.Remove
                && targetIs(member -> !member.isLearner()
                        && !member.observedState().isConnected()
                        && member.observedState() != ObservedState.UNREACHABLE);
    }

    private boolean applies(Obstacle obstacle) {
        boolean isPromotion = change instanceof MemberChange.Promote;
        return switch (obstacle) {
            case PROXY -> cluster.isGrpcProxy();
            // A leader steps down without a quorum. If it has not, a voter that is down may really be a learner, and
            // removing it repairs the member list.
            case NO_QUORUM ->
                receivers().isEmpty()
                        || !(cluster.hasQuorum()
                                || (removesAbsentVoter() && cluster.leader().isPresent()));
            case NOT_MEMBER -> !(change instanceof MemberChange.Add) && target().isEmpty();
            case LEARNER_URLS ->
                change instanceof MemberChange.Update
                        && targetIs(ObservedMember::isLearner)
                        && !LearnerDefect.isFixedIn(cluster);
            case URL_IN_USE ->
                cluster.members().stream()
                        .filter(member -> !member.id().equals(change.id()))
                        .anyMatch(member -> !Collections.disjoint(member.route().peerUrls(), change.peerUrls()));
            case NOT_LEARNER -> isPromotion && !targetIs(ObservedMember::isLearner);
            // etcd does not check that the learner is running. It would promote one that caught up with the log and
            // then stopped.
            case LEARNER_DOWN -> isPromotion && !targetIs(this::isHealthy);
            case LAST_VOTER -> after().voters() == 0;
            case NEEDS_LEARNER -> change instanceof MemberChange.Add add && !add.isLearner() && after().tolerance() < 0;
            case LOSES_QUORUM -> (isPromotion || targetIs(member -> !member.isLearner())) && after().tolerance() < 0;
        };
    }

    private boolean countsTowardQuorum(ObservedMember member) {
        return isHealthy(member) && !moved.contains(member.id());
    }

    private boolean dropsUrl() {
        return targetIs(member -> !change.peerUrls().containsAll(member.route().peerUrls()));
    }

    private boolean targetIs(Predicate<ObservedMember> condition) {
        return target().filter(condition).isPresent();
    }

    /**
     * Returns whether the member is healthy. Normally the member itself must respond, because its peers stay connected
     * even to a frozen process. If the app knows no address for the member, it is enough that the peers report it as
     * running.
     */
    private boolean isHealthy(ObservedMember member) {
        return member.observedState() == ObservedState.UNREACHABLE
                ? member.clientUrl().isEmpty() && member.route().report().isRunning()
                : member.observedState().isConnected() && !stalled.contains(member.id());
    }
}
