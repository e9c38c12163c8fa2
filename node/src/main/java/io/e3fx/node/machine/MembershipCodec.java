package io.e3fx.node.machine;

import io.e3fx.node.cluster.ClusterId;
import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.pcollections.HashTreePSet;
import org.pcollections.PSet;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Encodes a {@link Membership} deterministically. */
final class MembershipCodec {
    private MembershipCodec() {}

    static void write(Encoder out, Membership membership) throws IOException {
        out.number(membership.clusterId().value());
        out.number(membership.members().size());
        for (ClusterMember member : membership.members()) {
            out.number(member.id().value());
            out.text(member.name());
            out.urls(member.peerUrls());
            out.urls(member.clientUrls());
            out.flag(member.dataId().isPresent());
            if (member.dataId().isPresent()) {
                out.number(member.dataId().get().value());
            }
            out.number(member.capacityBytes());
        }
        out.number(membership.removed().size());
        for (MemberId id : membership.removed().stream().sorted().toList()) {
            out.number(id.value());
        }
    }

    static Membership read(Decoder in) throws IOException {
        ClusterId clusterId = new ClusterId(in.number());
        TreePMap<MemberId, ClusterMember> members = TreePMap.empty();
        int count = in.count();
        for (int i = 0; i < count; i++) {
            MemberId id = new MemberId(in.number());
            members = members.plus(
                    id,
                    new ClusterMember(
                            id,
                            in.text(),
                            in.urls(),
                            in.urls(),
                            readDataId(in),
                            in.number(),
                            ClusterMember.Suffrage.VOTER));
        }
        PSet<MemberId> removed = HashTreePSet.empty();
        int removedCount = in.count();
        for (int i = 0; i < removedCount; i++) {
            removed = removed.plus(new MemberId(in.number()));
        }
        return new Membership(clusterId, members, removed);
    }

    /**
     * Writes the learner IDs. They are encoded separately from the members, because {@link DataFormat#ONE} has no
     * learners.
     */
    static void writeLearners(Encoder out, Membership membership) throws IOException {
        List<ClusterMember> learners =
                membership.members().stream().filter(ClusterMember::isLearner).toList();
        out.number(learners.size());
        for (ClusterMember learner : learners) {
            out.number(learner.id().value());
        }
    }

    static Membership readLearners(Decoder in, Membership membership) throws IOException {
        PSortedMap<MemberId, ClusterMember> members = membership.byId();
        int count = in.count();
        for (int i = 0; i < count; i++) {
            MemberId id = new MemberId(in.number());
            ClusterMember member = membership.member(id).orElseThrow(() -> new CorruptDataException("unknown learner"));
            members = members.plus(id, member.withSuffrage(ClusterMember.Suffrage.LEARNER));
        }
        return new Membership(membership.clusterId(), members, membership.removed());
    }

    private static Optional<DataId> readDataId(Decoder in) throws IOException {
        return in.flag() ? Optional.of(new DataId(in.number())) : Optional.empty();
    }
}
