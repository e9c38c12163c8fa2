package io.e3fx.node;

import io.e3fx.node.cluster.MemberId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The v3 keyspace hashes of several members, all computed at the same revision and with the same compacted revision.
 *
 * @param byMember each member's hash; members that could not provide a comparable hash are omitted
 * @param members the cluster size
 */
record MemberHashes(long revision, Map<MemberId, Integer> byMember, int members) {
    MemberHashes {
        byMember = Collections.unmodifiableMap(new TreeMap<>(byMember));
    }

    boolean agree() {
        return byMember.values().stream().distinct().count() <= 1;
    }

    boolean isComplete() {
        return byMember.size() == members;
    }

    /** If the hashes differ, returns the members whose hash is not shared by a majority of the cluster. */
    List<MemberId> suspects() {
        return byMember.entrySet().stream()
                .filter(entry -> !agree() && Collections.frequency(byMember.values(), entry.getValue()) <= members / 2)
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the IDs of the members for which to raise a CORRUPT alarm. If no majority shares a hash, returns the
     * single ID 0, which stands for the whole cluster, as in etcd 3.6.
     */
    List<Long> alarmIds() {
        List<MemberId> suspects = suspects();
        return suspects.size() == byMember.size()
                ? List.of(0L)
                : suspects.stream().map(MemberId::value).toList();
    }

    /** Formats the hashes for the log. They are unsigned, as {@code etcdctl endpoint hashkv} prints them. */
    String text() {
        Map<MemberId, String> hashes = new TreeMap<>();
        byMember.forEach((member, hash) -> hashes.put(member, Integer.toUnsignedString(hash)));
        return "revision=" + revision + " hashes=" + hashes;
    }
}
