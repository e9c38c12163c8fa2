package io.e3fx.node.raft.peer;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/** Members, as Ratis names them. */
public final class RatisPeers {
    private RatisPeers() {}

    /** The ID of a member for Ratis. */
    public static RaftPeerId peerId(MemberId member) {
        return RaftPeerId.valueOf(member.text());
    }

    /** The member with this ID of Ratis; empty when it is none of ours. */
    public static Optional<MemberId> memberId(RaftPeerId peer) {
        return MemberId.parse(peer.toString());
    }

    /** A member, as Ratis writes it into its log; {@link io.e3fx.node.peer.PeerNetwork} knows its real address. */
    public static RaftPeer peer(ClusterMember member) {
        MemberUrl url = member.peerUrls().getFirst();
        return peer(member.id(), url.host(), url.port());
    }

    /** The same for a member that is not in the membership. */
    public static RaftPeer peer(MemberId member, String host, int port) {
        return RaftPeer.newBuilder()
                .setId(peerId(member))
                .setAddress((host.contains(":") ? "[" + host + "]" : host) + ":" + port)
                .build();
    }
}
