package io.e3fx.node.raft.peer;

import io.e3fx.node.cluster.ClusterId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.ClusterInfo;
import io.e3fx.node.machine.ClusterInfoCodec;
import io.e3fx.node.machine.HashRequest;
import io.e3fx.node.machine.LeaseTimes;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.machine.NotPossibleException;
import io.e3fx.node.peer.PeerException;
import io.e3fx.node.peer.PeerLink;
import io.e3fx.node.peer.PeerNetwork;
import io.e3fx.node.raft.peer.PeerMessages.Handshake;
import io.e3fx.node.raft.peer.PeerMessages.Term;
import io.e3fx.node.raft.peer.PeerMessages.View;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Makes calls to the other members, over one connection each. Replication uses a separate connection, so that large
 * values do not delay these calls. Thread-safe.
 *
 * <p>A connection is replaced after two missed handshakes, because TCP may retransmit only every two minutes.
 */
public final class PeerLinks implements AutoCloseable {
    /**
     * The number of consecutive handshake timeouts that trigger a reconnect. One timeout is not enough, because it may
     * only mean that this process was paused.
     */
    private static final int MAX_TIMEOUTS = 2;

    private final ClusterId clusterId;
    private final OptionalLong initialDigest;
    private final PeerNetwork network;
    private final Duration attemptTimeout;
    private final Map<MemberId, PeerLink> links = new ConcurrentHashMap<>();
    private final Map<MemberId, Integer> timeoutCounts = new ConcurrentHashMap<>();
    private final Set<MemberId> withOtherDigest = ConcurrentHashMap.newKeySet();

    /**
     * Creates the links, which connect on first use.
     *
     * @param initialDigest the digest of this member's initial state, if it is known
     * @param attemptTimeout the timeout for handshakes, lease requests and entry size queries
     */
    public PeerLinks(ClusterId clusterId, OptionalLong initialDigest, PeerNetwork network, Duration attemptTimeout) {
        this.clusterId = clusterId;
        this.initialDigest = initialDigest;
        this.network = network;
        this.attemptTimeout = attemptTimeout;
    }

    /** Calls a member; see {@link PeerLink#call}. */
    CompletableFuture<byte[]> call(MemberId member, int kind, byte[] content, Duration timeout) {
        return link(member).call(kind, content, timeout);
    }

    private PeerLink link(MemberId member) {
        return links.computeIfAbsent(member, network::link);
    }

    /**
     * Forwards a batch to the leader, and completes when the leader has applied it. Fails with {@link
     * NotCommittedException} if the batch definitely was not accepted.
     */
    public CompletableFuture<Void> propose(MemberId leader, byte[] batch) {
        byte[] request = ByteBuffer.allocate(Long.BYTES + batch.length)
                .putLong(clusterId.value())
                .put(batch)
                .array();
        // Set no timeout here, because the caller has its own. A second timer would cost a thread wake-up per batch.
        return link(leader)
                .call(PeerCalls.PROPOSE, request)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        hadNoEffect(failure)
                                ? new NotCommittedException("the member that received the request is not the leader: "
                                        + failure.getMessage())
                                : failure))
                .thenApply(_ -> null);
    }

    public CompletableFuture<View> sendHandshake(MemberId to, Handshake handshake) {
        PeerLink link = link(to);
        return handshake(link, handshake.toBytes())
                .whenComplete((_, thrown) -> {
                    Throwable failure = thrown instanceof CompletionException ? thrown.getCause() : thrown;
                    link.redialIfRejected(failure);
                    onHandshakeResult(to, failure);
                    if (hasReason(failure, PeerException.Reason.NOT_DONE)) {
                        withOtherDigest.add(to);
                    } else {
                        withOtherDigest.remove(to);
                    }
                })
                .thenApply(View::of);
    }

    /** Omits the digest if it is unknown. */
    private CompletableFuture<byte[]> handshake(PeerLink link, byte[] handshake) {
        if (initialDigest.isEmpty()) {
            return link.call(PeerCalls.HANDSHAKE, handshake, attemptTimeout);
        }
        byte[] request = ByteBuffer.allocate(Long.BYTES + handshake.length)
                .putLong(initialDigest.getAsLong())
                .put(handshake)
                .array();
        return link.call(PeerCalls.HANDSHAKE_WITH_DIGEST, request, attemptTimeout);
    }

    /** Whether the last handshake with this peer failed because the two have different initial states. */
    public boolean hasOtherInitialState(MemberId peer) {
        return withOtherDigest.contains(peer);
    }

    private static boolean hasReason(@Nullable Throwable failure, PeerException.Reason reason) {
        return failure instanceof PeerException error && error.reason() == reason;
    }

    /**
     * Asks whether a member would reject a large log entry of this size. The result is true if the member does not
     * support this call, because it then runs an older release that accepts no large entries. The result is false if
     * the member is unreachable, because its size limit is unknown.
     */
    public CompletableFuture<Boolean> rejectsEntry(MemberId member, int entryBytes) {
        return call(member, PeerCalls.MAX_ENTRY_BYTES, new byte[0], attemptTimeout)
                .thenApply(bytes -> ByteBuffer.wrap(bytes).getLong() < entryBytes)
                .exceptionally(failure -> failure.getCause() instanceof PeerException error
                        && error.reason() == PeerException.Reason.REJECTED);
    }

    /**
     * Asks a member for a hash of its keys. Fails if the member does not respond in time, or runs a release that lacks
     * this call.
     */
    public CompletableFuture<OptionalInt> hash(MemberId of, HashRequest request, Duration timeout) {
        byte[] content = ByteBuffer.allocate(3 * Long.BYTES)
                .putLong(clusterId.value())
                .putLong(request.revision())
                .putLong(request.compactedRevision())
                .array();
        return call(of, PeerCalls.HASH, content, timeout)
                .thenApply(bytes -> bytes.length == 0
                        ? OptionalInt.empty()
                        : OptionalInt.of(ByteBuffer.wrap(bytes).getInt()));
    }

    public CompletableFuture<ClusterInfo> clusterInfo(MemberId of) {
        return call(of, PeerCalls.CLUSTER_INFO, new byte[0], attemptTimeout).thenApply(ClusterInfoCodec::decode);
    }

    public CompletableFuture<Term> term(MemberId of, Handshake handshake, Duration timeout) {
        return call(of, PeerCalls.TERM, handshake.toBytes(), timeout).thenApply(Term::of);
    }

    /** Requests a read index from the leader; see {@link PeerCalls#READ_INDEX}. */
    public CompletableFuture<Long> readIndex(MemberId leader, Handshake handshake, Duration timeout) {
        return call(leader, PeerCalls.READ_INDEX, handshake.toBytes(), timeout)
                .thenApply(bytes -> ByteBuffer.wrap(bytes).getLong());
    }

    /** Returns a proxy for another member's {@link PeerCallHandler.Leader#leases}. */
    public LeaseTimes leases(MemberId leader) {
        return new LeaseTimes() {
            @Override
            public CompletableFuture<Optional<Duration>> renew(long lease) {
                return lease(leader, PeerCalls.RENEW_LEASE, lease);
            }

            @Override
            public CompletableFuture<Optional<Duration>> remainingTtl(long lease) {
                return lease(leader, PeerCalls.LEASE_TIME_LEFT, lease);
            }
        };
    }

    private CompletableFuture<Optional<Duration>> lease(MemberId leader, int kind, long lease) {
        return call(leader, kind, withClusterId(lease), attemptTimeout)
                .thenApply(bytes -> bytes.length == 0
                        ? Optional.empty()
                        : Optional.of(Duration.ofMillis(ByteBuffer.wrap(bytes).getLong())));
    }

    private byte[] withClusterId(long number) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(clusterId.value())
                .putLong(number)
                .array();
    }

    /**
     * Reconnects after repeated handshake timeouts. A handshake needs no quorum and normally no disk access, so a
     * timeout indicates a broken connection or an unavailable member.
     */
    private void onHandshakeResult(MemberId from, @Nullable Throwable failure) {
        if (!(failure instanceof TimeoutException)) {
            timeoutCounts.remove(from);
        } else if (timeoutCounts.merge(from, 1, Integer::sum) >= MAX_TIMEOUTS) {
            network.reconnect(from);
        }
    }

    /**
     * Reconnects to an unreachable member without waiting for the next retry. Used when a call from that member shows
     * that it is back.
     */
    public void retryNow(MemberId member) {
        network.retryNow(member);
    }

    /** Closes the connections to these members. */
    public void disconnect(Set<MemberId> members) {
        for (MemberId member : members) {
            timeoutCounts.remove(member);
            PeerLink link = links.remove(member);
            if (link != null) {
                network.close(member, link);
            }
        }
    }

    /** Asks the leader to transfer leadership; see {@link PeerCallHandler.Leader#transferLeadership}. */
    public CompletableFuture<Void> transferLeadership(MemberId leader, MemberId member, Duration timeout) {
        return call(leader, PeerCalls.TRANSFER_LEADERSHIP, withClusterId(member.value()), timeout)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        hadNoEffect(failure)
                                ? new NotPossibleException(String.valueOf(failure.getMessage()))
                                : new TimeoutException("the leader did not respond: " + failure.getMessage())))
                .thenApply(_ -> null);
    }

    private static boolean hadNoEffect(Throwable failure) {
        return failure instanceof PeerException error
                && switch (error.reason()) {
                    case NOT_SENT, NOT_DONE -> true;
                    case LOST, REJECTED, FAILED -> false;
                };
    }

    @Override
    public void close() {
        links.values().forEach(PeerLink::close);
    }
}
