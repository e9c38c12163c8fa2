package io.e3fx.node.cluster;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The initial members of a cluster and the initial cluster token, from which the cluster ID and member IDs are derived.
 * Immutable.
 */
public record InitialMembers(String token, SortedMap<String, List<MemberUrl>> peerUrlsByName) {

    /**
     * Copies and validates the members.
     *
     * @throws IllegalArgumentException if {@link Membership#initial} rejects them
     */
    public InitialMembers {
        SortedMap<String, List<MemberUrl>> copy = new TreeMap<>();
        peerUrlsByName.forEach((name, urls) -> copy.put(name, List.copyOf(urls)));
        peerUrlsByName = Collections.unmodifiableSortedMap(copy);
        var _ = Membership.initial(peerUrlsByName, token);
    }

    public Membership membership() {
        return Membership.initial(peerUrlsByName, token);
    }
}
