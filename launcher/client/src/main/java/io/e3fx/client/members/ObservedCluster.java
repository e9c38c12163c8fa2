package io.e3fx.client.members;

import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.MemberPoller;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.transport.Endpoint;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The state of all members after one poll. Immutable.
 *
 * @param members sorted by name; members partitioned from the leader are marked as isolated
 * @param failure why the member list could not be read, in which case the previous list is used
 * @param isAnonymous whether the members were asked without a login, because that had failed
 */
public record ObservedCluster(List<ObservedMember> members, Optional<EtcdException> failure, boolean isAnonymous) {

    /** The state before the first poll. */
    public static final ObservedCluster NOTHING = new ObservedCluster(List.of(), Optional.empty());

    public ObservedCluster {
        Optional<ObservedMember> leader = MemberPoller.leader(members);
        members = members.stream()
                .map(member -> isPartitioned(member, leader) ? member.with(ObservedState.ISOLATED) : member)
                .sorted(Comparator.comparing(ObservedMember::name).thenComparing(ObservedMember::id))
                .toList();
    }

    public ObservedCluster(List<ObservedMember> members, Optional<EtcdException> failure) {
        this(members, failure, false);
    }

    /** Returns what a feature that needs a login can work with. */
    public ObservedCluster unlessAnonymous() {
        return isAnonymous ? new ObservedCluster(List.of(), failure) : this;
    }

    /** Returns the member that reports itself as leader; if several do, the one with the highest term. */
    public Optional<ObservedMember> leader() {
        return MemberPoller.leader(members);
    }

    /** Returns the {@link #leader} or, if the app cannot reach it, the member that the followers report as leader. */
    public Optional<ObservedMember> reportedLeader() {
        return leader().or(() -> members.stream()
                .filter(member -> member.route().report() == MemberRoute.Report.LEADER)
                .findFirst());
    }

    /** Whether the list is that of a gRPC proxy, which names itself instead of the members. */
    public boolean isGrpcProxy() {
        return members.stream().anyMatch(member -> member.id().equals(MemberLocator.PROXY_ID));
    }

    /** Whether any member is unreachable from this computer but may still be running. */
    public boolean hasUnreachable() {
        return members.stream().anyMatch(member -> member.observedState() == ObservedState.UNREACHABLE);
    }

    /** Whether there is a leader, but this member is not connected to it or is in an older term. */
    private static boolean isPartitioned(ObservedMember member, Optional<ObservedMember> leader) {
        if (leader.isEmpty() || !member.observedState().isUp()) {
            return false;
        }
        long term = leader.get().raftTerm().orElse(0);
        return !member.observedState().isConnected() || member.raftTerm().orElse(term) < term;
    }

    /** Returns the highest term of any member. */
    public OptionalLong raftTerm() {
        return members.stream()
                .flatMapToLong(member -> member.raftTerm().stream())
                .max();
    }

    /** Returns the highest store revision of any member. */
    public OptionalLong etcdIndex() {
        return members.stream()
                .flatMapToLong(member -> member.etcdIndex().stream())
                .max();
    }

    /** Returns the highest Raft index of any member. */
    public OptionalLong raftIndex() {
        return members.stream()
                .flatMapToLong(member -> member.raftIndex().stream())
                .max();
    }

    public int upCount() {
        return (int)
                members.stream().filter(member -> member.observedState().isUp()).count();
    }

    /**
     * Returns the number of Raft entries by which the member lags behind the most advanced member; empty if its index
     * is unknown.
     */
    public OptionalLong lag(ObservedMember member) {
        return member.raftIndex().stream()
                .map(own -> Math.max(0, raftIndex().orElse(own) - own))
                .findFirst();
    }

    /** The members that count towards the quorum: all but the learners. */
    public List<ObservedMember> voters() {
        return members.stream().filter(member -> !member.isLearner()).toList();
    }

    /**
     * Whether a majority of the voters is connected to the leader. At least one voter must be known to be connected.
     * Voters that the app cannot reach then count as connected too.
     */
    public boolean hasQuorum() {
        long connected = voters().stream()
                .filter(member -> member.observedState().isConnected())
                .count();
        long unreachable = voters().stream()
                .filter(member -> member.observedState() == ObservedState.UNREACHABLE)
                .count();
        return connected > 0 && connected + unreachable > voters().size() / 2;
    }

    /**
     * Marks each named member as isolated if it reports no leader. The caller supplies the names, because a partition
     * cannot be inferred from the members' responses while the whole cluster has no leader.
     */
    public ObservedCluster withPartitioned(Set<String> names) {
        return new ObservedCluster(
                members.stream()
                        .map(member ->
                                member.observedState() == ObservedState.LEADERLESS && names.contains(member.name())
                                        ? member.with(ObservedState.ISOLATED)
                                        : member)
                        .toList(),
                failure,
                isAnonymous);
    }

    /** Whether a learner, and no voter, responds at this endpoint. */
    public boolean isLearnerAt(Endpoint endpoint) {
        return at(endpoint)
                .filter(member -> member.isLearner() && member.observedState().isUp())
                .isPresent();
    }

    /** The member at this endpoint; absent when none is known there, or if it leads to several. */
    public Optional<ObservedMember> at(Endpoint endpoint) {
        return members.stream()
                .filter(member ->
                        member.clientUrl().isPresent() && member.route().kind() != MemberRoute.Kind.PROXIED)
                .filter(member -> member.address().equals(endpoint))
                .findFirst();
    }
}
