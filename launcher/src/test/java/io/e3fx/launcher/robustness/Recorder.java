package io.e3fx.launcher.robustness;

import io.e3fx.launcher.robustness.History.Failure;
import io.e3fx.launcher.robustness.History.Hash;
import io.e3fx.launcher.robustness.History.LeaseCall;
import io.e3fx.launcher.robustness.History.Operation;
import io.e3fx.launcher.robustness.History.Outcome;
import io.e3fx.launcher.robustness.History.Response;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.grpc.CallOptions;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Sends requests to members and records the results. A member is identified by its slot, an index from 0. Never
 * retries a request. Thread-safe.
 */
final class Recorder implements AutoCloseable {
    /**
     * The request timeout. It is short, so that a client soon gives up on a request to a paused or partitioned member
     * and sends its next one.
     */
    private static final long DEADLINE_SECONDS = 2;

    private final long originNanos = System.nanoTime();
    private final IntFunction<String> clientUrls;
    private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>();
    private final Queue<Operation> operations = new ConcurrentLinkedQueue<>();
    private final Queue<Long> compactions = new ConcurrentLinkedQueue<>();
    private final Queue<LeaseCall> leaseCalls = new ConcurrentLinkedQueue<>();
    private final Queue<Hash> hashes = new ConcurrentLinkedQueue<>();

    Recorder(IntFunction<String> clientUrls) {
        this.clientUrls = clientUrls;
    }

    long nanos() {
        return System.nanoTime() - originNanos;
    }

    ManagedChannel channel(int slot) {
        ManagedChannel channel = channels.computeIfAbsent(
                member(slot),
                url -> ManagedChannelBuilder.forTarget(url.replace("http://", "dns:///"))
                        .usePlaintext()
                        .disableRetry()
                        .build());
        channel.resetConnectBackoff();
        return channel;
    }

    String member(int slot) {
        return clientUrls.apply(slot);
    }

    Outcome send(int slot, Request request) {
        long start = nanos();
        Outcome outcome;
        try {
            outcome = Wire.send(kv(channel(slot)), request);
        } catch (StatusRuntimeException e) {
            outcome = failure(e);
        }
        operations.add(new Operation(member(slot), start, nanos(), request, outcome));
        if (outcome == Failure.LEASE_NOT_FOUND && request instanceof Request.Put put) {
            record(put.lease(), start, LeaseCall.Kind.GONE, 0);
        }
        return outcome;
    }

    /** The current revision, by a linearizable read of all keys. */
    Optional<Long> revision(int slot) {
        return send(slot, new Request.Range(Workload.ALL, Request.LATEST, false)) instanceof Response response
                ? Optional.of(response.revision())
                : Optional.empty();
    }

    /** The highest revision of all responses. */
    long highestRevision() {
        return operations.stream()
                .mapToLong(operation -> operation.outcome() instanceof Response response ? response.revision() : 0)
                .reduce(Model.FIRST_REVISION, Math::max);
    }

    /** Requests a compaction, and returns whether the revision is now known to be compacted. */
    boolean compact(int slot, long revision) {
        compactions.add(revision);
        try {
            var _ = kv(channel(slot))
                    .compact(
                            CompactionRequest.newBuilder().setRevision(revision).build());
            return true;
        } catch (StatusRuntimeException e) {
            return failure(e) == Failure.COMPACTED;
        }
    }

    /** Makes a member delete its old snapshots and its log, and returns whether it has done so. */
    boolean defragment(int slot) {
        try {
            var _ = MaintenanceGrpc.newBlockingStub(channel(slot))
                    .withDeadline(deadline())
                    .defragment(DefragmentRequest.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException _) {
            return false;
        }
    }

    /**
     * Grows the Raft log by a 2 KiB entry, and returns whether it was acknowledged. The entry changes no key and is not
     * recorded in the history.
     */
    boolean padLog(int slot) {
        Request.Put neverApplied = new Request.Put("padding", "x".repeat(2048), Request.NO_LEASE);
        Request request = new Request.Txn("padding", Long.MAX_VALUE, List.of(neverApplied), List.of());
        return attempt(slot, channel -> Wire.send(kv(channel), request)).isPresent();
    }

    Optional<Hash> hash(int slot, long revision) {
        Optional<HashKVResponse> response = attempt(
                slot,
                channel -> MaintenanceGrpc.newBlockingStub(channel)
                        .withDeadline(deadline())
                        .hashKV(HashKVRequest.newBuilder().setRevision(revision).build()));
        Optional<Hash> hash = response.map(r -> new Hash(member(slot), revision, r.getCompactRevision(), r.getHash()));
        hash.ifPresent(hashes::add);
        return hash;
    }

    /** Returns whether the member responds with a status that names no leader. */
    boolean namesNoLeader(int slot) {
        return attempt(
                        slot,
                        channel -> MaintenanceGrpc.newBlockingStub(channel)
                                .withDeadline(deadline())
                                .status(StatusRequest.getDefaultInstance()))
                .filter(status -> status.getLeader() == 0)
                .isPresent();
    }

    /** Returns whether the grant was acknowledged. */
    boolean grant(int slot, long lease, long ttlSeconds) {
        long start = nanos();
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setID(lease).setTTL(ttlSeconds).build();
        Optional<Long> granted =
                attempt(slot, channel -> leases(channel).leaseGrant(request).getTTL());
        granted.ifPresent(ttl -> record(lease, start, LeaseCall.Kind.RENEWED, ttl));
        return granted.isPresent();
    }

    void renew(int slot, long lease) {
        long start = nanos();
        LeaseKeepAliveRequest request =
                LeaseKeepAliveRequest.newBuilder().setID(lease).build();
        CallOptions options = CallOptions.DEFAULT.withDeadline(deadline());
        attempt(
                        slot,
                        channel -> ClientCalls.blockingUnaryCall(
                                channel, LeaseGrpc.getLeaseKeepAliveMethod(), options, request))
                .map(LeaseKeepAliveResponse::getTTL)
                .ifPresent(ttl -> record(lease, start, ttl > 0 ? LeaseCall.Kind.RENEWED : LeaseCall.Kind.GONE, ttl));
    }

    void revoke(int slot, long lease) {
        long start = nanos();
        record(lease, start, LeaseCall.Kind.REVOKING, 0);
        LeaseRevokeRequest request =
                LeaseRevokeRequest.newBuilder().setID(lease).build();
        attempt(slot, channel -> leases(channel).leaseRevoke(request))
                .ifPresent(_ -> record(lease, start, LeaseCall.Kind.GONE, 0));
    }

    /** Returns whether the member reports that the lease does not exist. */
    boolean isGone(int slot, long lease) {
        long start = nanos();
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
        boolean gone = attempt(slot, channel -> leases(channel).leaseTimeToLive(request))
                .filter(response -> response.getTTL() < 0)
                .isPresent();
        if (gone) {
            record(lease, start, LeaseCall.Kind.GONE, 0);
        }
        return gone;
    }

    History history(List<History.Event> log, List<History.Watch> watches, List<Long> remainingLeases) {
        return new History(
                log,
                List.copyOf(operations),
                watches,
                List.copyOf(compactions),
                List.copyOf(leaseCalls),
                remainingLeases,
                List.copyOf(hashes));
    }

    private void record(long lease, long startNanos, LeaseCall.Kind kind, long ttlSeconds) {
        leaseCalls.add(new LeaseCall(lease, startNanos, nanos(), kind, ttlSeconds));
    }

    private <T> Optional<T> attempt(int slot, Function<ManagedChannel, T> call) {
        try {
            return Optional.of(call.apply(channel(slot)));
        } catch (StatusRuntimeException _) {
            return Optional.empty();
        }
    }

    private static Failure failure(StatusRuntimeException e) {
        return switch (String.valueOf(e.getStatus().getDescription())) {
            case "etcdserver: mvcc: required revision has been compacted" -> Failure.COMPACTED;
            case "etcdserver: requested lease not found" -> Failure.LEASE_NOT_FOUND;
            default -> Failure.UNKNOWN;
        };
    }

    private static KVGrpc.KVBlockingStub kv(ManagedChannel channel) {
        return KVGrpc.newBlockingStub(channel).withDeadline(deadline());
    }

    private static LeaseGrpc.LeaseBlockingStub leases(ManagedChannel channel) {
        return LeaseGrpc.newBlockingStub(channel).withDeadline(deadline());
    }

    private static Deadline deadline() {
        return Deadline.after(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
