package io.e3fx.node.raft.peer;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.peer.PeerServer;
import io.e3fx.node.raft.log.SerialFollower;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.function.CheckedSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements Ratis's server transport on top of the peer connections. Thread-safe. */
final class RaftRpc implements RaftServerRpc {
    /**
     * The timeout for election calls to a peer. It can be generous, because Ratis interrupts a vote request as soon as
     * the election round ends.
     */
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(1);

    /** Names the metric, because a member that restarts without a leader does not know its commit index. */
    static final String NO_LEADER_ADVICE = "if no leader is elected, start the members that are down; if they are lost,"
            + " recover with --force-new-cluster on the current member with the highest e3fx_raft_flushed_index in /metrics";

    private static final Logger log = LoggerFactory.getLogger(RaftRpc.class);

    private final Set<String> reportedEmptyVoters = ConcurrentHashMap.newKeySet();
    private final PeerTransport.Parts parts;
    private final SerialFollower follower;
    private final VoteRequests votes;
    private final PeerServer server;

    RaftRpc(PeerTransport.Parts parts, SerialFollower follower, FirstElection first) {
        this.parts = parts;
        this.follower = follower;
        this.votes = new VoteRequests(
                this::sendVote, parts.candidacy(), first, follower::prepareElection, follower::syncOwnVote);
        this.server = parts.server().apply(follower);
    }

    @Override
    public RpcType getRpcType() {
        return new PeerTransport();
    }

    @Override
    public void start() throws IOException {
        server.start();
    }

    @Override
    public void close() {
        server.close();
    }

    /** Returns the first listen address, which Ratis uses only for logging. */
    @Override
    public InetSocketAddress getInetSocketAddress() {
        return server.address();
    }

    /**
     * Remembers the peer addresses from the Raft log, so that removed members can still be reached. Current members are
     * reached at their addresses in the membership.
     */
    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        for (RaftPeer peer : peers) {
            Optional<MemberId> member = RatisPeers.memberId(peer.getId());
            member.ifPresent(id -> parts.network().remember(id, new MemberUrl("http://" + peer.getAddress())));
        }
    }

    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {
        // There is nothing to do, because peer links reconnect automatically.
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        return votes.requestVote(request);
    }

    private CheckedSupplier<RequestVoteReplyProto, IOException> sendVote(RequestVoteRequestProto request)
            throws IOException {
        CompletableFuture<byte[]> response = call(request.getServerRequest(), PeerCalls.VOTE, request);
        return () -> onVote(request, RequestVoteReplyProto.parseFrom(await(response)));
    }

    private RequestVoteReplyProto onVote(RequestVoteRequestProto request, RequestVoteReplyProto reply)
            throws IOException {
        String voter = request.getServerRequest().getReplyId().toStringUtf8();
        if (follower.discardsVote(request, reply) && reportedEmptyVoters.add(voter)) {
            log.warn("the vote of member {} does not count, because its log is empty: {}", voter, NO_LEADER_ADVICE);
        }
        // Clear the reply's shouldShutdown flag, so that this member keeps running. A Ratis leader sets the flag for
        // any candidate that is not a voter, even one that is about to be added again.
        return reply.toBuilder().clearShouldShutdown().build();
    }

    /**
     * Reports a failed call as an unsuccessful reply, so that the transfer times out. If this method throws at once,
     * Ratis keeps the transfer pending and rejects all writes (RATIS-2834). It also puts a stack trace into its error.
     */
    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request) {
        try {
            return StartLeaderElectionReplyProto.parseFrom(
                    await(call(request.getServerRequest(), PeerCalls.START_ELECTION, request)));
        } catch (IOException e) {
            log.debug("the target of a leadership transfer did not respond", e);
            return StartLeaderElectionReplyProto.getDefaultInstance();
        }
    }

    private CompletableFuture<byte[]> call(RaftRpcRequestProto header, int kind, MessageLite request)
            throws IOException {
        MemberId member = MemberId.parse(header.getReplyId().toStringUtf8())
                .orElseThrow(() -> new IOException("the recipient is not a member"));
        return parts.links().call(member, kind, request.toByteArray(), CALL_TIMEOUT);
    }

    private static byte[] await(CompletableFuture<byte[]> response) throws IOException {
        try {
            return response.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            // Ratis interrupts the call when the election round ends.
            response.cancel(false);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("timed out waiting for a response");
        }
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) {
        throw new UnsupportedOperationException("replication is handled by LogSender");
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) {
        throw new UnsupportedOperationException("replication is handled by LogSender");
    }
}
