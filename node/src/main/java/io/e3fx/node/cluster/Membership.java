package io.e3fx.node.cluster;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePSet;
import org.pcollections.PSet;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The members of a cluster. Immutable, so readers need no lock.
 *
 * @param clusterId unaffected by membership changes
 * @param byId the members, sorted by unsigned ID
 * @param removed the IDs of removed members, which are never reused
 */
public record Membership(ClusterId clusterId, PSortedMap<MemberId, ClusterMember> byId, PSet<MemberId> removed) {

    /**
     * Validates the members.
     *
     * @throws IllegalArgumentException if a member is stored under the wrong ID, or is both present and removed
     */
    public Membership {
        byId.forEach((id, member) -> {
            if (!id.equals(member.id())) {
                throw new IllegalArgumentException("member " + member.id() + " is stored under the wrong ID " + id);
            }
            if (removed.contains(id)) {
                throw new IllegalArgumentException("member " + id + " is listed as both removed and present");
            }
        });
    }

    /**
     * Returns the membership of a new cluster, with names but no client URLs. All members derive the same value from
     * the same flags.
     *
     * @param token the initial cluster token
     * @throws IllegalArgumentException if there is no member, a member has no URL, or two members share a URL
     */
    public static Membership initial(Map<String, ? extends Collection<MemberUrl>> peerUrlsByName, String token) {
        return initial(
                peerUrlsByName, name -> MemberId.initial(Objects.requireNonNull(peerUrlsByName.get(name)), token));
    }

    static Membership initial(
            Map<String, ? extends Collection<MemberUrl>> peerUrlsByName, Function<String, MemberId> idOfName) {
        if (peerUrlsByName.isEmpty()) {
            throw new IllegalArgumentException("a cluster needs at least one member");
        }
        long urls = peerUrlsByName.values().stream().mapToLong(Collection::size).sum();
        long different = peerUrlsByName.values().stream()
                .flatMap(Collection::stream)
                .distinct()
                .count();
        if (urls != different) {
            throw new IllegalArgumentException("two members cannot have the same peer URL: " + peerUrlsByName);
        }
        PSortedMap<MemberId, ClusterMember> members = TreePMap.empty();
        for (var initialMember : peerUrlsByName.entrySet()) {
            var id = idOfName.apply(initialMember.getKey());
            members = members.plus(
                    id, ClusterMember.unstarted(id, initialMember.getKey(), List.copyOf(initialMember.getValue())));
        }
        return new Membership(ClusterId.initial(members.keySet()), members, HashTreePSet.empty());
    }

    /** {@return the members, ascending by unsigned ID} */
    public List<ClusterMember> members() {
        return List.copyOf(byId.values());
    }

    /** {@return the voting members, sorted by unsigned ID} */
    public List<ClusterMember> voters() {
        return byId.values().stream().filter(member -> !member.isLearner()).toList();
    }

    public Optional<ClusterMember> member(MemberId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /**
     * Adds an unstarted member. The checks run in the same order as in etcd.
     *
     * @param peerUrls at least one
     */
    public Change add(MemberId id, List<MemberUrl> peerUrls) {
        if (removed.contains(id)) {
            return new Change.Rejected(Problem.ID_REMOVED);
        }
        if (byId.containsKey(id)) {
            return new Change.Rejected(Problem.ID_EXISTS);
        }
        if (isTaken(peerUrls, id)) {
            return new Change.Rejected(Problem.PEER_URL_EXISTS);
        }
        return with(ClusterMember.unstarted(id, "", peerUrls));
    }

    /**
     * Like {@link #add}, but adds a learner.
     *
     * @param maxLearners the maximum number of learners, including the new one
     */
    public Change addLearner(MemberId id, List<MemberUrl> peerUrls, int maxLearners) {
        if (byId.size() - voters().size() >= maxLearners) {
            return new Change.Rejected(Problem.TOO_MANY_LEARNERS);
        }
        Change added = add(id, peerUrls);
        return added instanceof Change.Done(Membership with)
                ? with.changeSuffrage(id, ClusterMember.Suffrage.LEARNER)
                : added;
    }

    /** Promotes a learner to a voter. */
    public Change promote(MemberId id) {
        return changeMember(
                id,
                member -> member.isLearner()
                        ? changeSuffrage(id, ClusterMember.Suffrage.VOTER)
                        : new Change.Rejected(Problem.NOT_LEARNER));
    }

    private Change changeSuffrage(MemberId id, ClusterMember.Suffrage suffrage) {
        return changeMember(id, member -> with(member.withSuffrage(suffrage)));
    }

    /** Removes a member. Its ID is never reused. */
    public Change remove(MemberId id) {
        return changeMember(
                id,
                member -> voters().equals(List.of(member))
                        ? new Change.Rejected(Problem.LAST_MEMBER)
                        : new Change.Done(new Membership(clusterId, byId.minus(id), removed.plus(id))));
    }

    /**
     * Replaces a member's peer URLs.
     *
     * @param peerUrls at least one; may equal the current URLs
     */
    public Change updatePeerUrls(MemberId id, List<MemberUrl> peerUrls) {
        return changeMember(
                id,
                member -> isTaken(peerUrls, id)
                        ? new Change.Rejected(Problem.PEER_URL_EXISTS)
                        : with(member.withPeerUrls(peerUrls)));
    }

    /**
     * Records the attributes that a member has published, replacing earlier ones.
     *
     * @param capacityBytes the member's memory capacity for keys
     */
    public Change publish(MemberId id, String name, List<MemberUrl> clientUrls, DataId dataId, long capacityBytes) {
        return changeMember(
                id,
                member -> hasOtherDataId(member, dataId)
                        ? new Change.Rejected(Problem.OTHER_DATA)
                        : with(member.withAttributes(name, clientUrls)
                                .withDataId(dataId)
                                .withCapacity(capacityBytes)));
    }

    /**
     * Registers the ID of a member's data directory. From then on, the member is rejected if it starts with another
     * directory.
     */
    public Change admit(MemberId id, DataId dataId) {
        return changeMember(
                id,
                member -> hasOtherDataId(member, dataId)
                        ? new Change.Rejected(Problem.OTHER_DATA)
                        : with(member.withDataId(dataId)));
    }

    private Change changeMember(MemberId id, Function<ClusterMember, Change> change) {
        if (removed.contains(id)) {
            return new Change.Rejected(Problem.ID_REMOVED);
        }
        return member(id).map(change).orElseGet(() -> new Change.Rejected(Problem.ID_NOT_FOUND));
    }

    private static boolean hasOtherDataId(ClusterMember member, DataId dataId) {
        return member.dataId().filter(known -> !known.equals(dataId)).isPresent();
    }

    private boolean isTaken(List<MemberUrl> peerUrls, MemberId excludedId) {
        return byId.values().stream()
                .filter(member -> !member.id().equals(excludedId))
                .flatMap(member -> member.peerUrls().stream())
                .anyMatch(peerUrls::contains);
    }

    private Change with(ClusterMember member) {
        return new Change.Done(new Membership(clusterId, byId.plus(member.id(), member), removed));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this
                || (other instanceof Membership membership
                        && membership.clusterId.equals(clusterId)
                        && membership.byId.equals(byId)
                        && membership.removed.equals(removed));
    }

    @Override
    public int hashCode() {
        return Objects.hash(clusterId, byId, removed);
    }

    /** The new membership, or the reason why the change was rejected. */
    public sealed interface Change {
        record Done(Membership next) implements Change {}

        record Rejected(Problem problem) implements Change {}
    }

    /** The reason a change is rejected. */
    public enum Problem {
        /** The member with this ID was permanently removed. */
        ID_REMOVED,
        ID_EXISTS,
        /** No member has ever had this ID. */
        ID_NOT_FOUND,
        /** Another member has one of the peer URLs. */
        PEER_URL_EXISTS,
        /** The member is registered with another data directory. */
        OTHER_DATA,
        /** No voter would be left. */
        LAST_MEMBER,
        TOO_MANY_LEARNERS,
        /** The member to promote is not a learner. */
        NOT_LEARNER,
        /** The member to promote has not caught up with the log, or does not respond. */
        NO_LEARNER_IN_SYNC
    }
}
