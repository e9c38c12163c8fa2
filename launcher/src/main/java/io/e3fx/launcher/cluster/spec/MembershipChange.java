package io.e3fx.launcher.cluster.spec;

import io.e3fx.launcher.cluster.spec.ClusterRejection.Reason;
import java.util.List;
import java.util.Optional;

/** A change of a local cluster's membership, and what it requires of the other members. */
public enum MembershipChange {
    ADD,
    WIPE,
    REMOVE;

    /**
     * The maximum number of members in a local cluster. etcd recommends at most seven, and more than nine processes
     * would overload a laptop.
     */
    private static final int MAX_MEMBERS = 9;

    /** Whether another member counts for this change. A learner can neither form a quorum nor be the last member. */
    public boolean dependsOn(boolean isLearner) {
        return this == ADD || !isLearner;
    }

    /**
     * Returns why this change cannot be made; empty if it can.
     *
     * @param others the names of the other members that this change {@linkplain #dependsOn depends on}
     * @param ready the names of the members that serve requests
     */
    public Optional<ClusterRejection> rejection(String member, List<String> others, List<String> ready) {
        if (this == ADD && others.size() >= MAX_MEMBERS) {
            return Optional.of(ClusterRejection.of(Reason.MEMBER_LIMIT, MAX_MEMBERS));
        }
        if (this != ADD && others.isEmpty()) {
            return Optional.of(ClusterRejection.of(this == WIPE ? Reason.WIPES_LAST : Reason.REMOVES_LAST, member));
        }
        List<String> missing =
                others.stream().filter(name -> !ready.contains(name)).toList();
        int readyCount = others.size() - missing.size();
        if (this == REMOVE && readyCount <= others.size() / 2) {
            return Optional.of(ClusterRejection.of(Reason.NO_MAJORITY, readyCount, others.size()));
        }
        // As in etcd, a member can join only while all others are ready.
        if (this != REMOVE && !missing.isEmpty()) {
            return Optional.of(ClusterRejection.of(Reason.OTHERS_UNRESPONSIVE, String.join(", ", missing)));
        }
        return Optional.empty();
    }
}
