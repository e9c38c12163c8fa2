package io.e3fx.node.api.v3;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.messages.LeaseGrantRequest;
import io.e3fx.messages.LeaseGrantResponse;
import io.e3fx.messages.LeaseKeepAliveRequest;
import io.e3fx.messages.LeaseLeasesRequest;
import io.e3fx.messages.LeaseLeasesResponse;
import io.e3fx.messages.LeaseRevokeRequest;
import io.e3fx.messages.LeaseRevokeResponse;
import io.e3fx.messages.LeaseStatus;
import io.e3fx.messages.LeaseTimeToLiveRequest;
import io.e3fx.messages.LeaseTimeToLiveResponse;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.LazyMessage;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.LeaseTimes;
import io.e3fx.node.v3.LazyList;
import io.e3fx.node.v3.RequiredPermission;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Permission;
import io.e3fx.node.v3.V3Request;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** etcd's Lease service. */
final class LeaseService {
    private static final String SERVICE = "/etcdserverpb.Lease/";

    /** The TTL that etcd reports for a lease that does not exist. */
    private static final long NO_LEASE = -1;

    private final ServiceContext context;
    private final LeaseTimes times;
    private final V3Limits limits;

    LeaseService(ServiceContext context, LeaseTimes times, V3Limits limits) {
        this.context = context;
        this.times = times;
        this.limits = limits;
    }

    List<Rpc<?, ?>> methods() {
        return List.of(
                unary("Grant", List.of("lease/grant"), LeaseGrantRequest.getDefaultInstance(), this::grant),
                unary(
                        "Revoke",
                        List.of("lease/revoke", "kv/lease/revoke"),
                        LeaseRevokeRequest.getDefaultInstance(),
                        this::revoke),
                unary(
                        "TimeToLive",
                        List.of("lease/timetolive", "kv/lease/timetolive"),
                        LeaseTimeToLiveRequest.getDefaultInstance(),
                        this::timeToLive),
                unary(
                        "Leases",
                        List.of("lease/leases", "kv/lease/leases"),
                        LeaseLeasesRequest.getDefaultInstance(),
                        this::leases),
                Rpc.bidirectional(
                        SERVICE + "LeaseKeepAlive",
                        List.of("lease/keepalive"),
                        LeaseKeepAliveRequest.getDefaultInstance(),
                        call -> new KeepAlive(context, times, call)));
    }

    private static <Q extends Message, R extends Message> Rpc<Q, R> unary(
            String name, List<String> gatewayPaths, Q emptyRequest, Rpc.Unary<Q, R> method) {
        return Rpc.unary(SERVICE + "Lease" + name, gatewayPaths, emptyRequest, method);
    }

    private void grant(Call call, LeaseGrantRequest message, Responder<LeaseGrantResponse> responder) {
        long id = message.getID() == 0 ? newId() : message.getID();
        long ttlSeconds = Math.max(limits.minLeaseTtlSeconds(), message.getTTL());
        context.propose(
                call,
                new V3Request.LeaseGrant(id, ttlSeconds),
                responder,
                (_, header) -> LeaseGrantResponse.newBuilder()
                        .setHeader(header)
                        .setID(id)
                        .setTTL(ttlSeconds)
                        .build());
    }

    /** Returns a random lease ID; the chance of a collision is negligible. */
    static long newId() {
        return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    }

    private void revoke(Call call, LeaseRevokeRequest message, Responder<LeaseRevokeResponse> responder) {
        context.propose(
                call,
                new V3Request.LeaseRevoke(message.getID()),
                responder,
                (_, header) ->
                        LeaseRevokeResponse.newBuilder().setHeader(header).build());
    }

    private void timeToLive(Call call, LeaseTimeToLiveRequest message, Responder<Message> responder) {
        context.whenReady(
                responder,
                () -> times.remainingTtl(message.getID()),
                remainingTtl ->
                        // Read linearizably, because this member may lag behind the leader that supplied the TTL.
                        context.read(
                                call,
                                ServiceContext.Consistency.LINEARIZABLE,
                                message.getKeys()
                                        ? new RequiredPermission.LeaseKeys(V3Permission.Type.READ, message.getID())
                                        : new RequiredPermission.AnyUser(),
                                responder,
                                applied -> responder.send(response(message, remainingTtl, applied))));
    }

    private Message response(LeaseTimeToLiveRequest message, Optional<Duration> remainingTtl, Applied applied) {
        LeaseTimeToLiveResponse.Builder response = LeaseTimeToLiveResponse.newBuilder()
                .setHeader(context.header(applied))
                .setID(message.getID());
        V3Lease lease = applied.state().v3().leases().byId().get(message.getID());
        if (lease == null || remainingTtl.isEmpty()) {
            return response.setTTL(NO_LEASE).build();
        }
        response.setTTL(remainingTtl.get().toSeconds()).setGrantedTTL(lease.ttlSeconds());
        if (!message.getKeys()) {
            return response.build();
        }
        List<ByteString> keys = LazyList.map(lease.keys(), KvMessages::message);
        return keys instanceof LazyList
                ? new LazyMessage(response.build(), LeaseTimeToLiveResponse.KEYS_FIELD_NUMBER, keys)
                : response.addAllKeys(keys).build();
    }

    /** Lists the leases. As in etcd, this needs no quorum. */
    private void leases(Call call, LeaseLeasesRequest message, Responder<Message> responder) {
        context.read(
                call,
                ServiceContext.Consistency.SERIALIZABLE,
                new RequiredPermission.EveryLease(),
                responder,
                applied -> {
                    LeaseLeasesResponse.Builder response =
                            LeaseLeasesResponse.newBuilder().setHeader(context.header(applied));
                    List<LeaseStatus> leases = LazyList.map(
                            applied.state().v3().leases().byId().keySet(),
                            id -> LeaseStatus.newBuilder().setID(id).build());
                    responder.send(
                            leases instanceof LazyList
                                    ? new LazyMessage(response.build(), LeaseLeasesResponse.LEASES_FIELD_NUMBER, leases)
                                    : response.addAllLeases(leases).build());
                });
    }
}
