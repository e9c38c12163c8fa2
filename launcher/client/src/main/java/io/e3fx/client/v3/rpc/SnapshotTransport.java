package io.e3fx.client.v3.rpc;

import com.google.protobuf.Message;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.messages.AuthRoleGetRequest;
import io.e3fx.messages.AuthRoleGetResponse;
import io.e3fx.messages.AuthRoleListRequest;
import io.e3fx.messages.AuthRoleListResponse;
import io.e3fx.messages.AuthUserGetRequest;
import io.e3fx.messages.AuthUserGetResponse;
import io.e3fx.messages.AuthUserListRequest;
import io.e3fx.messages.AuthUserListResponse;
import io.e3fx.messages.AuthenticateRequest;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.LeaseLeasesRequest;
import io.e3fx.messages.LeaseLeasesResponse;
import io.e3fx.messages.LeaseStatus;
import io.e3fx.messages.LeaseTimeToLiveRequest;
import io.e3fx.messages.LeaseTimeToLiveResponse;
import io.e3fx.messages.MemberListRequest;
import io.e3fx.messages.MemberListResponse;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.ResponseOp;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.StatusResponse;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.TxnResponse;
import io.e3fx.messages.WatchRequest;
import io.e3fx.snapshot.SnapshotIndex;
import io.e3fx.snapshot.SnapshotIndex.Row;
import io.e3fx.snapshot.SnapshotInfo;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Serves the reads of {@code V3Client} from a snapshot, with the responses that etcd would give the root user. Rejects
 * all other requests. The snapshot has no members, and its leases never expire. Thread-safe.
 */
public final class SnapshotTransport implements V3Transport {
    /** A placeholder endpoint, because a snapshot has no server. Its host name never resolves (RFC 2606). */
    public static final Endpoint ENDPOINT = Endpoint.parse("http://snapshot.invalid");

    /**
     * The etcd version that this transport reports. Like etcd since 3.5.13, it sends a progress notification only after
     * all earlier events.
     */
    private static final String BEHAVES_AS = "3.5.13";

    private final SnapshotIndex index;
    private final SnapshotInfo info;
    private final ResponseHeader header;
    private final long maxReplyBytes;
    private final Map<Long, SnapshotInfo.Lease> leases;
    private final Map<Long, List<Row>> leasedKeys;

    public SnapshotTransport(SnapshotIndex index, long maxReplyBytes) {
        this.index = index;
        this.info = index.file().info();
        this.header = ResponseHeader.newBuilder()
                .setRevision(info.revision())
                .setRaftTerm(info.raftTerm())
                .build();
        this.maxReplyBytes = maxReplyBytes;
        this.leases = info.leases().stream()
                .collect(Collectors.toMap(SnapshotInfo.Lease::id, lease -> lease, (first, _) -> first));
        this.leasedKeys = index.range(ByteRange.ALL.key(), ByteRange.ALL.rangeEnd(), info.revision())
                .filter(row -> row.lease() != 0)
                .collect(Collectors.groupingBy(Row::lease));
    }

    private SnapshotTransport(SnapshotTransport origin, long maxReplyBytes) {
        this.index = origin.index;
        this.info = origin.info;
        this.header = origin.header;
        this.maxReplyBytes = maxReplyBytes;
        this.leases = origin.leases;
        this.leasedKeys = origin.leasedKeys;
    }

    @Override
    @SuppressWarnings("unchecked") // The cast is safe: the request type determines the response type.
    public <A extends Message> A call(
            Endpoint endpoint, V3Method<A> rpc, Message request, Optional<String> token, Runnable onHeaders)
            throws IOException, GrpcException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return (A) respond(request);
    }

    private Message respond(Message request) throws IOException, GrpcException {
        return switch (request) {
            case RangeRequest range -> range(range);
            case TxnRequest txn -> transaction(txn);
            case LeaseLeasesRequest _ ->
                LeaseLeasesResponse.newBuilder()
                        .setHeader(header)
                        .addAllLeases(leases.keySet().stream()
                                .map(id -> LeaseStatus.newBuilder().setID(id).build())
                                .toList())
                        .build();
            case LeaseTimeToLiveRequest lease -> timeToLive(lease);
            case MemberListRequest _ ->
                MemberListResponse.newBuilder().setHeader(header).build();
            case StatusRequest _ ->
                StatusResponse.newBuilder()
                        .setHeader(header)
                        .setVersion(BEHAVES_AS)
                        .setDbSize(index.file().databaseBytes())
                        .setRaftIndex(info.raftIndex())
                        .setRaftTerm(info.raftTerm())
                        .build();
            case AuthenticateRequest _ ->
                throw new GrpcException(
                        GrpcException.FAILED_PRECONDITION,
                        info.auth().isEnabled()
                                ? "a snapshot needs no login"
                                : "etcdserver: authentication is not enabled");
            case AuthUserListRequest _ ->
                AuthUserListResponse.newBuilder()
                        .setHeader(header)
                        .addAllUsers(info.auth().users().stream()
                                .map(SnapshotInfo.User::name)
                                .toList())
                        .build();
            case AuthRoleListRequest _ ->
                AuthRoleListResponse.newBuilder()
                        .setHeader(header)
                        .addAllRoles(info.auth().roles().stream()
                                .map(SnapshotInfo.Role::name)
                                .toList())
                        .build();
            case AuthUserGetRequest wanted ->
                info.auth().users().stream()
                        .filter(user -> user.name().equals(wanted.getName()))
                        .findAny()
                        .map(user -> AuthUserGetResponse.newBuilder()
                                .setHeader(header)
                                .addAllRoles(user.roles())
                                .build())
                        .orElseThrow(() -> new GrpcException(
                                GrpcException.FAILED_PRECONDITION, "etcdserver: user name not found"));
            case AuthRoleGetRequest wanted ->
                info.auth().roles().stream()
                        .filter(role -> role.name().equals(wanted.getRole()))
                        .findAny()
                        .map(role -> AuthRoleGetResponse.newBuilder()
                                .setHeader(header)
                                .addAllPerm(role.permissions())
                                .build())
                        .orElseThrow(() -> new GrpcException(
                                GrpcException.FAILED_PRECONDITION, "etcdserver: role name not found"));
            default -> throw readOnly();
        };
    }

    private RangeResponse range(RangeRequest request) throws IOException, GrpcException {
        long revision = request.getRevision() > 0 ? request.getRevision() : info.revision();
        if (revision > info.revision()) {
            throw new GrpcException(
                    GrpcException.OUT_OF_RANGE, "etcdserver: mvcc: required revision is a future revision");
        }
        if (revision < info.compactedRevision()) {
            throw new GrpcException(
                    GrpcException.OUT_OF_RANGE, "etcdserver: mvcc: required revision has been compacted");
        }
        long filters = request.getMinModRevision()
                | request.getMaxModRevision()
                | request.getMinCreateRevision()
                | request.getMaxCreateRevision();
        if (filters != 0
                || request.getSortTarget() != RangeRequest.SortTarget.KEY
                || request.getSortOrder() == RangeRequest.SortOrder.DESCEND) {
            throw new GrpcException(
                    GrpcException.INVALID_ARGUMENT, "a range of a snapshot cannot be sorted or filtered");
        }
        long count = index.count(request.getKey(), request.getRangeEnd(), revision);
        RangeResponse.Builder response =
                RangeResponse.newBuilder().setHeader(header).setCount(count);
        if (request.getCountOnly()) {
            return response.build();
        }
        long limit = request.getLimit() > 0 ? Math.min(request.getLimit(), count) : count;
        long bytes = 0;
        for (Iterator<Row> rows = index.range(request.getKey(), request.getRangeEnd(), revision)
                        .limit(limit)
                        .iterator();
                rows.hasNext(); ) {
            KeyValue kv = request.getKeysOnly() ? rows.next().withoutValue() : index.read(rows.next());
            bytes += kv.getSerializedSize();
            if (bytes > maxReplyBytes) {
                throw GrpcException.responseTooLarge(maxReplyBytes);
            }
            response.addKvs(kv);
        }
        return response.setMore(limit < count).build();
    }

    private TxnResponse transaction(TxnRequest request) throws IOException, GrpcException {
        if (request.getCompareCount() > 0 || !request.getSuccessList().stream().allMatch(RequestOp::hasRequestRange)) {
            throw readOnly();
        }
        TxnResponse.Builder response =
                TxnResponse.newBuilder().setHeader(header).setSucceeded(true);
        for (RequestOp operation : request.getSuccessList()) {
            response.addResponses(ResponseOp.newBuilder().setResponseRange(range(operation.getRequestRange())));
        }
        return response.build();
    }

    private LeaseTimeToLiveResponse timeToLive(LeaseTimeToLiveRequest request) {
        var response = LeaseTimeToLiveResponse.newBuilder().setHeader(header).setID(request.getID());
        SnapshotInfo.Lease lease = leases.get(request.getID());
        if (lease == null) {
            return response.setTTL(-1).build();
        }
        if (request.getKeys()) {
            leasedKeys.getOrDefault(lease.id(), List.of()).forEach(row -> response.addKeys(row.key()));
        }
        return response.setGrantedTTL(lease.grantedSeconds())
                .setTTL(lease.remainingSeconds() > 0 ? lease.remainingSeconds() : lease.grantedSeconds())
                .build();
    }

    private static GrpcException readOnly() {
        return new GrpcException(GrpcException.FAILED_PRECONDITION, "a snapshot is read-only");
    }

    @Override
    @SuppressWarnings("unchecked") // The cast is safe: all RPCs except Watch are rejected.
    public <A extends Message> Responses<A> open(
            Endpoint endpoint, V3Method<A> rpc, List<? extends Message> requests, Optional<String> token)
            throws IOException {
        if (!rpc.equals(V3Method.WATCH)) {
            throw new IOException("a snapshot has no " + rpc.path());
        }
        return (Responses<A>) new SnapshotWatch(
                index,
                requests.stream()
                        .map(request -> ((WatchRequest) request).getCreateRequest())
                        .toList());
    }

    @Override
    public V3Transport withLongTimeouts() {
        return this;
    }

    @Override
    public V3Transport withMaxReplyBytes(long maxBytes) {
        return new SnapshotTransport(this, Math.min(maxBytes, maxReplyBytes));
    }

    /** Does nothing, because the caller owns the snapshot file. */
    @Override
    public void close() {}
}
