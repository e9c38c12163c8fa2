package io.e3fx.node.machine;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import java.util.Map;
import java.util.Set;

/**
 * One member's view of the cluster. It is sent to joining members, and stored next to the log so that the member can
 * find its peers before it has applied the log. Immutable.
 *
 * @param membership the members as of {@code raftIndex}
 * @param raftIndex the last applied log index
 * @param voters the voters known to this member
 * @param seenDataIds the data directory IDs that initial members presented before the cluster registered them; a member that
 *     presents a different ID has lost its votes
 */
public record ClusterInfo(
        InitialMembers initialMembers,
        Membership membership,
        long raftIndex,
        Set<MemberId> voters,
        Map<MemberId, DataId> seenDataIds) {
    public ClusterInfo {
        voters = Set.copyOf(voters);
        seenDataIds = Map.copyOf(seenDataIds);
    }
}
