package io.e3fx.node.raft.peer;

import io.e3fx.node.cluster.ClusterId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.BatchCodec;
import io.e3fx.node.machine.ClusterInfo;
import io.e3fx.node.machine.ClusterInfoCodec;
import io.e3fx.node.machine.CorruptDataException;
import io.e3fx.node.machine.HashRequest;
import io.e3fx.node.machine.LeaseTimes;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.machine.NotPossibleException;
import io.e3fx.node.peer.PeerException;
import io.e3fx.node.peer.PeerException.Reason;
import io.e3fx.node.peer.PeerServer;
import io.e3fx.node.raft.log.SerialFollower;
import io.e3fx.node.raft.peer.PeerMessages.Handshake;
import io.e3fx.node.raft.peer.PeerMessages.Term;
import io.e3fx.node.raft.peer.PeerMessages.View;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles calls on the peer port, both Ratis's and our own.
 *
 * <p>It rejects Ratis messages that are addressed to another member, because Ratis does not. With a misconfigured
 * address, one member could otherwise respond for two, and count twice towards a quorum.
 */
public final class PeerCallHandler implements PeerServer.Service {
    private static final Logger log = LoggerFactory.getLogger(PeerCallHandler.class);

    private final AtomicBoolean hasReportedMismatch = new AtomicBoolean();
    private final AtomicBoolean hasReportedUnknownCandidate = new AtomicBoolean();
    private final ClusterId clusterId;
    private final OptionalLong initialDigest;
    private final int maxBatchBytes;
    private final Leader leader;
    private final Host host;
    private final SerialFollower ratis;
    private final ObjLongConsumer<MemberId> appendReceived;
    private final Function<HashRequest, CompletableFuture<OptionalInt>> hashes;

    /**
     * The handler's dependencies and limits.
     *
     * @param clusterId messages for other clusters are rejected
     * @param initialDigest handshakes with another digest of the initial state are rejected
     * @param maxBatchBytes larger batches are rejected
     * @param appendReceived notified of each append request that has entries
     * @param hashes hashes this member's keys; must not block
     */
    public record Parts(
            ClusterId clusterId,
            OptionalLong initialDigest,
            int maxBatchBytes,
            Leader leader,
            Host host,
            ObjLongConsumer<MemberId> appendReceived,
            Function<HashRequest, CompletableFuture<OptionalInt>> hashes) {}

    public PeerCallHandler(Parts parts, SerialFollower ratis) {
        this.clusterId = parts.clusterId();
        this.initialDigest = parts.initialDigest();
        this.maxBatchBytes = parts.maxBatchBytes();
        this.leader = parts.leader();
        this.host = parts.host();
        this.ratis = ratis;
        this.appendReceived = parts.appendReceived();
        this.hashes = parts.hashes();
    }

    /** The requests that only the leader serves. */
    public interface Leader {
        /** Appends a batch to the log; see {@link PeerLinks#propose}. */
        CompletableFuture<Void> appendBatch(byte[] batch);

        /**
         * Serves {@link PeerCalls#READ_INDEX} and sends the commit index to the follower. Fails with {@link
         * NotCommittedException} if leadership cannot be confirmed.
         */
        CompletableFuture<Long> readIndex(MemberId follower);

        /**
         * Transfers leadership to the member. Fails with {@link NotPossibleException} if the transfer did not happen.
         */
        CompletableFuture<Void> transferLeadership(MemberId member);

        /**
         * Returns the lease service, whose calls fail with {@link NotCommittedException} unless this member is the
         * leader.
         */
        LeaseTimes leases();
    }

    /** The requests that every member serves. Called on connection threads; must not block. */
    public interface Host {
        MemberId member();

        /** Returns the reason to reject Ratis messages from {@code sender}, or empty to accept them. */
        Optional<String> rejection(MemberId sender);

        /**
         * Responds to a handshake once the caller's data directory ID is persisted; fails if it cannot be persisted.
         */
        CompletableFuture<View> onHandshake(Handshake handshake);

        /** Whether the caller is registered with another data directory. */
        boolean isRegisteredWithOtherData(Handshake handshake);

        Term term();

        /** Returns the cluster info for a joining member. */
        ClusterInfo clusterInfo();
    }

    @Override
    public CompletableFuture<byte[]> serve(int kind, byte[] content) throws IOException {
        CompletableFuture<byte[]> response = switch (kind) {
            case PeerCalls.VOTE -> done(vote(RequestVoteRequestProto.parseFrom(content)));
            case PeerCalls.APPEND -> append(content);
            case PeerCalls.SNAPSHOT -> {
                var chunk = InstallSnapshotRequestProto.parseFrom(input(content));
                check(chunk.getServerRequest());
                yield done(ratis.installSnapshot(chunk));
            }
            case PeerCalls.START_ELECTION -> {
                var command = StartLeaderElectionRequestProto.parseFrom(content);
                check(command.getServerRequest());
                yield done(ratis.startLeaderElection(command));
            }
            case PeerCalls.PROPOSE -> propose(content);
            case PeerCalls.TRANSFER_LEADERSHIP ->
                leader.transferLeadership(new MemberId(numberAfterClusterId(content)))
                        .thenApply(_ -> new byte[0]);
            case PeerCalls.HANDSHAKE ->
                host.onHandshake(parseHandshake(content)).thenApply(View::toBytes);
            case PeerCalls.HANDSHAKE_WITH_DIGEST -> handshakeWithDigest(content);
            case PeerCalls.TERM -> {
                parseHandshake(content);
                yield CompletableFuture.completedFuture(host.term().toBytes());
            }
            case PeerCalls.READ_INDEX -> {
                MemberId follower = parseHandshake(content).from();
                yield leader.readIndex(follower).thenApply(PeerCallHandler::number);
            }
            case PeerCalls.RENEW_LEASE ->
                leader.leases().renew(numberAfterClusterId(content)).thenApply(PeerCallHandler::encodeTtl);
            case PeerCalls.LEASE_TIME_LEFT ->
                leader.leases().remainingTtl(numberAfterClusterId(content)).thenApply(PeerCallHandler::encodeTtl);
            case PeerCalls.MAX_ENTRY_BYTES -> CompletableFuture.completedFuture(number(maxBatchBytes));
            case PeerCalls.HASH -> hash(content);
            case PeerCalls.CLUSTER_INFO ->
                CompletableFuture.completedFuture(ClusterInfoCodec.encode(host.clusterInfo()));
            default -> throw rejected("unknown call type in this protocol version: " + kind);
        };
        return response.exceptionallyCompose(failure -> CompletableFuture.failedFuture(toPeerError(failure)));
    }

    private RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        MemberId candidate = check(request.getServerRequest());
        if (!ratis.isFromNewVoter(request)) {
            return ratis.requestVote(request);
        }
        if (host.clusterInfo().membership().member(candidate).isPresent()) {
            return ratis.requestVoteForNewVoter(request);
        }
        // An unknown candidate may be left over from before --force-new-cluster, and would replace the new cluster's
        // log.
        if (!hasReportedUnknownCandidate.getAndSet(true)) {
            log.warn("cannot vote for unknown member {}: {}", candidate, RaftRpc.NO_LEADER_ADVICE);
        }
        return ratis.requestVote(request);
    }

    private CompletableFuture<byte[]> append(byte[] content) throws IOException {
        AppendEntriesRequestProto request = AppendEntriesRequestProto.parseFrom(input(content));
        MemberId sender = check(request.getServerRequest());
        if (request.getEntriesCount() > 0) {
            appendReceived.accept(sender, content.length);
        }
        return ratis.appendEntriesAsync(request).thenApply(MessageLite::toByteArray);
    }

    /** Wraps the array without copying it. The caller must not modify the array afterwards. */
    private static CodedInputStream input(byte[] content) {
        CodedInputStream input = UnsafeByteOperations.unsafeWrap(content).newCodedInput();
        input.enableAliasing(true);
        return input;
    }

    private static CompletableFuture<byte[]> done(MessageLite reply) {
        return CompletableFuture.completedFuture(reply.toByteArray());
    }

    private MemberId check(RaftRpcRequestProto request) throws PeerException {
        if (!request.getReplyId().toStringUtf8().equals(host.member().text())) {
            throw rejected("this is member " + host.member());
        }
        MemberId sender = MemberId.parse(request.getRequestorId().toStringUtf8())
                .orElseThrow(() -> rejected("the sender is not a member"));
        Optional<String> rejection = host.rejection(sender);
        if (rejection.isPresent()) {
            throw rejected(rejection.get());
        }
        return sender;
    }

    private CompletableFuture<byte[]> propose(byte[] content) throws PeerException {
        checkCluster(content);
        byte[] batch = Arrays.copyOfRange(content, Long.BYTES, content.length);
        if (batch.length > maxBatchBytes) {
            throw rejected("the batch exceeds " + maxBatchBytes + " bytes");
        }
        try {
            // Validate the batch, because an invalid log entry would crash every member on every restart.
            var _ = BatchCodec.decode(batch);
        } catch (RuntimeException e) {
            throw rejected("invalid batch for this protocol version");
        }
        // The response is empty, because the proposing member learns the outcome by applying the batch itself.
        return leader.appendBatch(batch).thenApply(_ -> new byte[0]);
    }

    private CompletableFuture<byte[]> hash(byte[] content) throws PeerException {
        checkCluster(content);
        if (content.length != 3 * Long.BYTES) {
            throw rejected("invalid call for this protocol version");
        }
        ByteBuffer in = ByteBuffer.wrap(content).position(Long.BYTES);
        return hashes.apply(new HashRequest(in.getLong(), in.getLong()))
                .thenApply(hash -> hash.isEmpty()
                        ? new byte[0]
                        : ByteBuffer.allocate(Integer.BYTES)
                                .putInt(hash.getAsInt())
                                .array());
    }

    /** Compares the digests first, so that a rejected member's data directory is not recorded, and can be replaced. */
    private CompletableFuture<byte[]> handshakeWithDigest(byte[] content) throws PeerException {
        if (content.length < Long.BYTES) {
            throw rejected("invalid handshake for this protocol version");
        }
        Handshake handshake = parseHandshake(Arrays.copyOfRange(content, Long.BYTES, content.length));
        long digest = ByteBuffer.wrap(content).getLong();
        // A member that has lost its data directory cannot rejoin with any flags, and the response says so.
        if (initialDigest.orElse(digest) != digest && !host.isRegisteredWithOtherData(handshake)) {
            throw new PeerException(
                    Reason.NOT_DONE,
                    "it was bootstrapped with another --initial-snapshot, --initial-revision or --initial-v2-index");
        }
        return host.onHandshake(handshake).thenApply(View::toBytes);
    }

    private Handshake parseHandshake(byte[] content) throws PeerException {
        Handshake handshake;
        try {
            handshake = Handshake.of(content);
        } catch (CorruptDataException e) {
            throw rejected("invalid handshake for this protocol version");
        }
        if (!handshake.cluster().equals(clusterId)) {
            if (!hasReportedMismatch.getAndSet(true)) {
                log.warn(
                        "cluster ID mismatch: ignoring member {}, which belongs to another cluster or was not restored from the same snapshot",
                        handshake.from());
            }
            throw rejected("cluster ID mismatch");
        }
        if (!handshake.to().equals(host.member())) {
            throw rejected("this is member " + host.member());
        }
        return handshake;
    }

    private long numberAfterClusterId(byte[] content) throws PeerException {
        checkCluster(content);
        if (content.length != 2 * Long.BYTES) {
            throw rejected("invalid call for this protocol version");
        }
        return ByteBuffer.wrap(content).getLong(Long.BYTES);
    }

    private void checkCluster(byte[] content) throws PeerException {
        if (content.length < Long.BYTES || ByteBuffer.wrap(content).getLong() != clusterId.value()) {
            throw rejected("cluster ID mismatch");
        }
    }

    private static byte[] number(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    private static byte[] encodeTtl(Optional<Duration> ttl) {
        return ttl.map(left -> number(left.toMillis())).orElse(new byte[0]);
    }

    private static PeerException rejected(String reason) {
        return new PeerException(Reason.REJECTED, reason);
    }

    /**
     * Maps a failure to the error sent to the caller. If the call definitely had no effect, the error's reason is
     * {@code NOT_DONE}.
     */
    private static Throwable toPeerError(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof NotCommittedException || cause instanceof NotPossibleException
                ? new PeerException(Reason.NOT_DONE, String.valueOf(cause.getMessage()))
                : cause;
    }
}
