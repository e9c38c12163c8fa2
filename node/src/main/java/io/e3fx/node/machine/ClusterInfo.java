package io.e3fx.node.machine;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.Founders;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import java.util.Map;
import java.util.Set;

/**
 * The knowledge of one member about the cluster. The member sends it to processes that join, and keeps it beside its log, so
 * that it finds its peers before it can apply the log. Immutable.
 *
 * @param founders the founders
 * @param membership the members, as of {@code raftIndex}
 * @param raftIndex the newest applied index of the log
 * @param voters the voters, as far as this member has heard
 * @param met the data directories of founders from before the cluster had them on record: a founder with another directory
 *     has forgotten its votes
 */
public record ClusterInfo(
        Founders founders, Membership membership, long raftIndex, Set<MemberId> voters, Map<MemberId, DataId> met) {
    public ClusterInfo {
        voters = Set.copyOf(voters);
        met = Map.copyOf(met);
    }
}
