package io.e3fx.node.cluster;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The initial members of a cluster and the initial cluster token, from which the cluster ID and member IDs are derived.
 * Immutable.
 *
 * @param restore present if the cluster was bootstrapped from directories that etcd's {@code snapshot restore} wrote.
 *     They do not record the token, which is then empty.
 */
public record InitialMembers(
        String token, SortedMap<String, List<MemberUrl>> peerUrlsByName, Optional<Restore> restore) {
    /**
     * What a restore has decided.
     *
     * @param stateDigest equal for members that were restored from the same snapshot
     */
    public record Restore(Map<String, MemberId> idsByName, long stateDigest) {
        public Restore {
            idsByName = Map.copyOf(idsByName);
        }
    }

    /**
     * Copies and validates the members.
     *
     * @throws IllegalArgumentException if {@link Membership#initial} rejects them, or a restored member has no ID of its
     *     own
     */
    public InitialMembers {
        SortedMap<String, List<MemberUrl>> copy = new TreeMap<>();
        peerUrlsByName.forEach((name, urls) -> copy.put(name, List.copyOf(urls)));
        peerUrlsByName = Collections.unmodifiableSortedMap(copy);
        var _ = Membership.initial(peerUrlsByName, token);
        Optional<Map<String, MemberId>> ids = restore.map(Restore::idsByName);
        if (ids.isPresent()
                && (!ids.get().keySet().equals(copy.keySet())
                        || Set.copyOf(ids.get().values()).size() != copy.size())) {
            throw new IllegalArgumentException("each restored member needs its own ID: " + ids.get());
        }
    }

    public InitialMembers(String token, SortedMap<String, List<MemberUrl>> peerUrlsByName) {
        this(token, peerUrlsByName, Optional.empty());
    }

    /** Returns the ID of the initial member with this name. */
    public MemberId id(String name) {
        return restore.map(restored -> restored.idsByName().get(name))
                .orElseGet(() -> MemberId.initial(peerUrlsByName.getOrDefault(name, List.of()), token));
    }

    /** Whether the members' IDs are derived from this token. Also works after a restore, which does not record it. */
    public boolean hasToken(String candidate) {
        return peerUrlsByName.entrySet().stream()
                .allMatch(member -> id(member.getKey()).equals(MemberId.initial(member.getValue(), candidate)));
    }

    public Membership membership() {
        return Membership.initial(peerUrlsByName, this::id);
    }

    /**
     * Returns the cluster ID for peer traffic and the Raft group. A restore assigns the same IDs whatever the snapshot,
     * so this one also depends on the data: members that start from different data never exchange log entries.
     */
    public ClusterId peerClusterId() {
        return new ClusterId(membership().clusterId().value()
                ^ restore.map(Restore::stateDigest).orElse(0L));
    }
}
