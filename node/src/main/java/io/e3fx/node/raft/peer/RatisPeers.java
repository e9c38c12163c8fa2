package io.e3fx.node.raft.peer;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/** Converts between members and Ratis peers. */
public final class RatisPeers {
    private RatisPeers() {}

    public static RaftPeerId peerId(MemberId member) {
        return RaftPeerId.valueOf(member.text());
    }

    /** Returns the member ID for a Ratis peer ID, or empty if it is not valid. */
    public static Optional<MemberId> memberId(RaftPeerId peer) {
        return MemberId.parse(peer.toString());
    }

    /**
     * Converts a member to the peer that Ratis records in the Raft log. The peer's address is only a fallback;
     * connections take the current address from {@link io.e3fx.node.peer.PeerNetwork}.
     */
    public static RaftPeer peer(ClusterMember member) {
        MemberUrl url = member.peerUrls().getFirst();
        return peer(member.id(), url.host(), url.port());
    }

    public static RaftPeer peer(MemberId member, String host, int port) {
        return RaftPeer.newBuilder()
                .setId(peerId(member))
                .setAddress((host.contains(":") ? "[" + host + "]" : host) + ":" + port)
                .build();
    }
}
