package io.e3fx.node.api.v3;

import io.e3fx.messages.DefragmentRequest;
import io.e3fx.messages.DefragmentResponse;
import io.e3fx.messages.DowngradeRequest;
import io.e3fx.messages.DowngradeResponse;
import io.e3fx.messages.FreedDisk;
import io.e3fx.messages.HashKVRequest;
import io.e3fx.messages.HashKVResponse;
import io.e3fx.messages.HashRequest;
import io.e3fx.messages.HashResponse;
import io.e3fx.messages.MoveLeaderRequest;
import io.e3fx.messages.MoveLeaderResponse;
import io.e3fx.messages.SnapshotRequest;
import io.e3fx.messages.SnapshotResponse;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.StatusResponse;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.api.http.rpc.ResponseStream;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.v3.KeyspaceHash;
import io.e3fx.node.v3.RequiredPermission;
import io.e3fx.node.v3.V3Rejection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/**
 * Implements etcd's Maintenance service, whose calls concern the member that receives them. {@link Alarms} implements
 * the Alarm call.
 */
final class MaintenanceService {
    static final Service SERVICE = new Service("/etcdserverpb.Maintenance/", "maintenance/");

    /** The reported size of an empty store. Not zero, because clients divide by the size. */
    private static final long EMPTY_STORE_BYTES = 1024;

    private static final Pattern VERSION = Pattern.compile("[0-9]+\\.[0-9]+(\\.[0-9]+)?");
    private static final CallStatus NOT_LEADER =
            new CallStatus(StatusCode.FAILED_PRECONDITION, "etcdserver: not leader");
    private static final CallStatus BAD_TRANSFEREE =
            new CallStatus(StatusCode.FAILED_PRECONDITION, "etcdserver: bad leader transferee");

    private final ServiceContext context;

    MaintenanceService(ServiceContext context) {
        this.context = context;
    }

    List<Rpc<?, ?>> methods() {
        return List.of(
                new Alarms(context).method(),
                SERVICE.unary("Status", "status", StatusRequest.getDefaultInstance(), this::status),
                SERVICE.unary("Defragment", "defragment", DefragmentRequest.getDefaultInstance(), this::defragment),
                SERVICE.unary("Hash", "hash", HashRequest.getDefaultInstance(), this::hash),
                SERVICE.unary("HashKV", "hashkv", HashKVRequest.getDefaultInstance(), this::hashKv),
                Rpc.serverStreaming(
                        SERVICE.prefix() + "Snapshot",
                        List.of("maintenance/snapshot"),
                        SnapshotRequest.getDefaultInstance(),
                        (call, _) -> snapshot(call)),
                SERVICE.unary(
                        "MoveLeader", "transfer-leadership", MoveLeaderRequest.getDefaultInstance(), this::moveLeader),
                SERVICE.unary("Downgrade", "downgrade", DowngradeRequest.getDefaultInstance(), this::downgrade));
    }

    private void status(Call call, StatusRequest request, Responder<StatusResponse> responder) {
        context.read(
                call, ServiceContext.Consistency.SERIALIZABLE, new RequiredPermission.AnyUser(), responder, applied -> {
                    ServedMember member = context.member();
                    Leadership leadership = member.consensus().leadership();
                    long storeBytes = EMPTY_STORE_BYTES + applied.state().v3().bytes();
                    StatusResponse.Builder message = StatusResponse.newBuilder()
                            .setHeader(context.header(applied))
                            .setVersion(ServedMember.ETCD_VERSION)
                            .setDbSize(storeBytes)
                            .setDbSizeInUse(storeBytes)
                            .setDbSizeQuota(applied.state().v3QuotaBytes())
                            .setRaftIndex(
                                    member.administration().details().log().committed())
                            .setRaftTerm(leadership.raftTerm())
                            .setIsLearner(member.isLearner())
                            .setRaftAppliedIndex(applied.raftIndex());
                    leadership.leader().ifPresent(leader -> message.setLeader(leader.value()));
                    if (leadership.leader().isEmpty()) {
                        message.addErrors("etcdserver: no leader");
                    }
                    applied.state().v3().spaceQuota().alarms().stream()
                            .map(Alarms::text)
                            .forEach(message::addErrors);
                    responder.send(message.build());
                });
    }

    /**
     * Handles a Defragment request. The store frees the memory of compacted versions automatically, but the log and
     * the snapshots still have them. So the request waits for the store, and then replaces those files if that frees
     * space.
     */
    private void defragment(Call call, DefragmentRequest request, Responder<DefragmentResponse> responder) {
        asClusterRoot(call, responder, () -> context.whenReady(responder, context::sweep, _ -> reclaimDisk(responder)));
    }

    private void reclaimDisk(Responder<DefragmentResponse> responder) {
        var _ = context.member().administration().reclaimDisk().whenComplete((reclaimed, failure) -> {
            if (failure == null) {
                responder.send(FreedDisk.response(reclaimed.hasFreed()));
            } else {
                responder.reject(new CallStatus(
                        StatusCode.UNKNOWN, "etcdserver: defragmentation failed: " + failure.getMessage()));
            }
        });
    }

    private ResponseStream<SnapshotResponse> snapshot(Call call) {
        var sender = new PartSender<SnapshotResponse>(call, "snapshot");
        asClusterRoot(
                call,
                sender,
                () -> sender.send(new SnapshotParts(context.member().consensus().applied())));
        return sender;
    }

    private void downgrade(Call call, DowngradeRequest request, Responder<DowngradeResponse> responder) {
        context.readAsClusterRoot(
                call, ServiceContext.Consistency.SERIALIZABLE, responder, _ -> responder.reject(rejection(request)));
    }

    private void hash(Call call, HashRequest request, Responder<HashResponse> responder) {
        readAsRoot(
                call,
                responder,
                applied -> respondWithHash(
                        applied,
                        applied.state().v3().revision(),
                        responder,
                        hash -> HashResponse.newBuilder()
                                .setHeader(context.header(applied))
                                .setHash(hash)
                                .build()));
    }

    private void hashKv(Call call, HashKVRequest request, Responder<HashKVResponse> responder) {
        readAsRoot(call, responder, applied -> {
            long revision = request.getRevision() > 0
                    ? request.getRevision()
                    : applied.state().v3().revision();
            Optional<V3Rejection> rejection = applied.state().v3().rejection(request.getRevision());
            if (rejection.isPresent()) {
                responder.reject(Statuses.of(rejection.get()));
                return;
            }
            respondWithHash(
                    applied,
                    revision,
                    responder,
                    hash -> HashKVResponse.newBuilder()
                            .setHeader(context.header(applied))
                            .setHash(hash)
                            .setHashRevision(revision)
                            .setCompactRevision(applied.state().v3().keyspace().compactedRevision())
                            .build());
        });
    }

    /**
     * Runs {@code reader} if the caller has the root role, and otherwise rejects the call. As in etcd's Maintenance
     * service, the error starts with "auth: " instead of "etcdserver: " (recorded case auth-root-only).
     */
    private void readAsRoot(Call call, Responder<?> responder, Consumer<Applied> reader) {
        ServiceContext.whenDone(
                responder,
                context.rejection(call, new RequiredPermission.Root()),
                rejection -> rejection.ifPresentOrElse(
                        reason -> responder.reject(asAuthError(reason)),
                        () -> reader.accept(context.member().consensus().applied())));
    }

    /**
     * Runs {@code granted} if the caller passes the root checks of {@link ServiceContext#readAsClusterRoot}. Rejections
     * use the error messages of {@link #readAsRoot}.
     */
    private void asClusterRoot(Call call, Responder<?> responder, Runnable granted) {
        readAsRoot(call, responder, applied -> context.checkV2Root(call, applied.state(), responder, granted));
    }

    private static CallStatus asAuthError(CallStatus rejection) {
        return rejection.code() == StatusCode.UNAVAILABLE
                ? rejection
                : new CallStatus(StatusCode.UNKNOWN, rejection.message().replace("etcdserver: ", "auth: "));
    }

    /** Hashes on a separate thread, because hashing is slow and would block a shared thread. */
    private static <M> void respondWithHash(
            Applied applied, long atRevision, Responder<M> responder, IntFunction<M> response) {
        Thread.startVirtualThread(() -> responder.send(
                response.apply(KeyspaceHash.of(applied.state().v3().keyspace(), atRevision))));
    }

    private void moveLeader(Call call, MoveLeaderRequest request, Responder<MoveLeaderResponse> responder) {
        context.readAsClusterRoot(
                call,
                ServiceContext.Consistency.SERIALIZABLE,
                responder,
                applied -> makeLeader(applied, request, responder));
    }

    private void makeLeader(Applied applied, MoveLeaderRequest request, Responder<MoveLeaderResponse> responder) {
        ServedMember member = context.member();
        MemberId target = new MemberId(request.getTargetID());
        if (member.consensus().leadership().role() != Leadership.Role.LEADER) {
            responder.reject(NOT_LEADER);
            return;
        }
        if (applied.state()
                .membership()
                .member(target)
                .filter(found -> !found.isLearner())
                .isEmpty()) {
            responder.reject(BAD_TRANSFEREE);
            return;
        }
        var _ = member.administration().makeLeader(target).whenComplete((_, failure) -> {
            if (failure == null) {
                responder.send(MoveLeaderResponse.getDefaultInstance());
            } else {
                responder.reject(new CallStatus(
                        StatusCode.UNAVAILABLE, "etcdserver: leadership transfer failed: " + failure.getMessage()));
            }
        });
    }

    /** Rejects every downgrade, because no etcd release can read this server's data directory. */
    private static CallStatus rejection(DowngradeRequest request) {
        if (request.getAction() == DowngradeRequest.DowngradeAction.CANCEL) {
            return new CallStatus(StatusCode.FAILED_PRECONDITION, "etcdserver: no inflight downgrade job");
        }
        return new CallStatus(
                StatusCode.INVALID_ARGUMENT,
                VERSION.matcher(request.getVersion()).matches()
                        ? "etcdserver: invalid downgrade target version"
                        : "etcdserver: wrong downgrade target version format");
    }
}
