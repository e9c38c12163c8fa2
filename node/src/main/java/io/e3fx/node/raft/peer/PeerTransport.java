package io.e3fx.node.raft.peer;

import io.e3fx.node.peer.PeerNetwork;
import io.e3fx.node.peer.PeerServer;
import io.e3fx.node.raft.log.SerialFollower;
import java.util.function.Function;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * A Ratis transport built on {@link PeerServer} and {@link PeerNetwork}. Ratis instantiates it by class name and passes
 * it the server's parameters.
 */
public final class PeerTransport implements RpcType {
    @Override
    public String name() {
        return PeerTransport.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new Factory(parameters.getNonNull(Parts.KEY, Parts.class));
    }

    /**
     * The transport's dependencies.
     *
     * @param links carries all calls except replication
     * @param candidacy whether this member may request votes
     * @param server creates the peer port for a Ratis server
     */
    public record Parts(
            PeerNetwork network,
            PeerLinks links,
            LogSenders senders,
            VoteRequests.Candidacy candidacy,
            Function<SerialFollower, PeerServer> server) {
        public static final String KEY = "e3fx.transport";
    }

    private record Factory(Parts parts) implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return new PeerTransport();
        }

        /** Creates the transport. Ratis calls this once, while its server is built. */
        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return new RaftRpc(parts, new SerialFollower(server), new FirstElection(server.getProperties()));
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            return parts.senders().open(server, state, follower);
        }
    }
}
