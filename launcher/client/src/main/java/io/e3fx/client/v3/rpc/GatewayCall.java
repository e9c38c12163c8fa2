package io.e3fx.client.v3.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.http.Request;
import io.e3fx.client.kv.EventType;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.AuthDisableRequest;
import io.e3fx.messages.AuthEnableRequest;
import io.e3fx.messages.AuthRoleAddRequest;
import io.e3fx.messages.AuthRoleDeleteRequest;
import io.e3fx.messages.AuthRoleGetRequest;
import io.e3fx.messages.AuthRoleGrantPermissionRequest;
import io.e3fx.messages.AuthRoleListRequest;
import io.e3fx.messages.AuthRoleRevokePermissionRequest;
import io.e3fx.messages.AuthStatusRequest;
import io.e3fx.messages.AuthUserAddRequest;
import io.e3fx.messages.AuthUserChangePasswordRequest;
import io.e3fx.messages.AuthUserDeleteRequest;
import io.e3fx.messages.AuthUserGetRequest;
import io.e3fx.messages.AuthUserGrantRoleRequest;
import io.e3fx.messages.AuthUserListRequest;
import io.e3fx.messages.AuthUserRevokeRoleRequest;
import io.e3fx.messages.AuthenticateRequest;
import io.e3fx.messages.CompactionRequest;
import io.e3fx.messages.DefragmentRequest;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.DeleteRangeResponse;
import io.e3fx.messages.DowngradeRequest;
import io.e3fx.messages.DowngradeResponse;
import io.e3fx.messages.HashKVRequest;
import io.e3fx.messages.HashRequest;
import io.e3fx.messages.HashResponse;
import io.e3fx.messages.JsonReader;
import io.e3fx.messages.LeaseGrantRequest;
import io.e3fx.messages.LeaseKeepAliveRequest;
import io.e3fx.messages.LeaseLeasesRequest;
import io.e3fx.messages.LeaseRevokeRequest;
import io.e3fx.messages.LeaseTimeToLiveRequest;
import io.e3fx.messages.MemberAddRequest;
import io.e3fx.messages.MemberListRequest;
import io.e3fx.messages.MemberPromoteRequest;
import io.e3fx.messages.MemberRemoveRequest;
import io.e3fx.messages.MemberUpdateRequest;
import io.e3fx.messages.MessageJson;
import io.e3fx.messages.MoveLeaderRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.PutResponse;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.SnapshotRequest;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.TxnResponse;
import io.e3fx.messages.WatchRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A v3 method and its request, as the JSON gateway would decode them. Immutable. */
public record GatewayCall(V3Method<?> method, Message message) {

    /** etcd 3.2 serves the gateway at {@code /v3alpha}, and etcd 3.3 at {@code /v3beta}. */
    private static final Set<String> ROOTS = Set.of("v3", "v3beta", "v3alpha");

    /** Each method with its empty request, by the method's gateway path. */
    private static final Map<String, GatewayCall> ROUTES = routes();

    /** Whether the path belongs to the gateway, even if it names no method. */
    public static boolean isGatewayPath(List<String> segments) {
        return !segments.isEmpty() && ROOTS.contains(segments.getFirst());
    }

    /** Returns the method that a path names, with an empty request. */
    public static Optional<GatewayCall> route(List<String> segments) {
        if (!isGatewayPath(segments)) {
            return Optional.empty();
        }
        // The lease methods are also served below /v3/kv.
        boolean isAlias = segments.size() > 2 && segments.subList(1, 3).equals(List.of("kv", "lease"));
        return Optional.ofNullable(
                ROUTES.get("/v3/" + String.join("/", segments.subList(isAlias ? 2 : 1, segments.size()))));
    }

    /** Returns this call with the request that the JSON encodes; absent if it is not valid for the method. */
    public Optional<GatewayCall> withJson(String json) {
        return JsonReader.parse(json, message).map(request -> new GatewayCall(method, request));
    }

    /** Returns the call as a gateway request, in the spelling that etcd prints. */
    public Request raw() {
        return Request.parse("POST", method.gatewayPath(), Optional.of(MessageJson.text(message)));
    }

    /** Whether the call changes nothing. A method that the gateway does not have counts as a write. */
    public boolean isRead() {
        GatewayCall route = ROUTES.get(method.gatewayPath());
        return switch (message) {
            case TxnRequest _ -> writes(message).isEmpty();
            case AlarmRequest alarm -> alarm.getAction() == AlarmRequest.AlarmAction.GET;
            default -> route != null && route.method().isRead();
        };
    }

    /**
     * Returns the operations in both branches of a transaction and of its nested transactions. Any other request is
     * returned as the only element.
     */
    public static List<Message> operations(Message request) {
        return request instanceof TxnRequest txn
                ? Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                        .flatMap(one -> one.getAllFields().values().stream())
                        .flatMap(one -> operations((Message) one).stream())
                        .toList()
                : List.of(request);
    }

    /** A put or a delete. */
    public record KeyWrite(EventType type, ByteString from, ByteString rangeEnd) {
        /** The key that is written, or the start of the range. */
        public Key key() {
            return new Key(Bytes.of(from.toByteArray()));
        }
    }

    /** Returns the puts and deletes that the request may execute. */
    public static List<KeyWrite> writes(Message request) {
        List<KeyWrite> writes = new ArrayList<>();
        for (Message operation : operations(request)) {
            if (operation instanceof PutRequest put) {
                writes.add(new KeyWrite(EventType.PUT, put.getKey(), ByteString.EMPTY));
            } else if (operation instanceof DeleteRangeRequest delete) {
                writes.add(new KeyWrite(EventType.DELETE, delete.getKey(), delete.getRangeEnd()));
            }
        }
        return writes;
    }

    /**
     * Returns the revision that a put, delete or transaction created; absent if it changed no key. The header alone
     * does not tell, because a request that writes nothing still reports the store's current revision.
     */
    public static OptionalLong writtenAt(Message response) {
        return switch (response) {
            case PutResponse put -> OptionalLong.of(put.getHeader().getRevision());
            case DeleteRangeResponse delete
            when delete.getDeleted() > 0 -> OptionalLong.of(delete.getHeader().getRevision());
            case TxnResponse txn
            when hasWritten(txn) -> OptionalLong.of(txn.getHeader().getRevision());
            default -> OptionalLong.empty();
        };
    }

    private static boolean hasWritten(TxnResponse txn) {
        return txn.getResponsesList().stream()
                .flatMap(one -> one.getAllFields().values().stream())
                .anyMatch(one -> writtenAt((Message) one).isPresent());
    }

    private static Map<String, GatewayCall> routes() {
        V3Method<HashResponse> hash = new V3Method<>(
                "/etcdserverpb.Maintenance/Hash",
                "/v3/maintenance/hash",
                true,
                HashResponse.parser(),
                HashResponse::getHeader);
        V3Method<DowngradeResponse> downgrade = new V3Method<>(
                "/etcdserverpb.Maintenance/Downgrade",
                "/v3/maintenance/downgrade",
                false,
                DowngradeResponse.parser(),
                DowngradeResponse::getHeader);
        return Stream.of(
                        new GatewayCall(V3Method.RANGE, RangeRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.PUT, PutRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.DELETE_RANGE, DeleteRangeRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.TXN, TxnRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.COMPACT, CompactionRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.WATCH, WatchRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.GRANT, LeaseGrantRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.REVOKE, LeaseRevokeRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.TIME_TO_LIVE, LeaseTimeToLiveRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.LEASES, LeaseLeasesRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.KEEP_ALIVE, LeaseKeepAliveRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.MEMBERS, MemberListRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.MEMBER_ADD, MemberAddRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.MEMBER_REMOVE, MemberRemoveRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.MEMBER_UPDATE, MemberUpdateRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.MEMBER_PROMOTE, MemberPromoteRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.STATUS, StatusRequest.getDefaultInstance()),
                        new GatewayCall(hash, HashRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.HASH_KV, HashKVRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.ALARM, AlarmRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.DEFRAGMENT, DefragmentRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.MOVE_LEADER, MoveLeaderRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.SNAPSHOT, SnapshotRequest.getDefaultInstance()),
                        new GatewayCall(downgrade, DowngradeRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.AUTHENTICATE, AuthenticateRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.AUTH_STATUS, AuthStatusRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.ENABLE_AUTH, AuthEnableRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.DISABLE_AUTH, AuthDisableRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.USER, AuthUserGetRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.USERS, AuthUserListRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.ADD_USER, AuthUserAddRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.CHANGE_PASSWORD, AuthUserChangePasswordRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.DELETE_USER, AuthUserDeleteRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.GRANT_ROLE, AuthUserGrantRoleRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.REVOKE_ROLE, AuthUserRevokeRoleRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.ROLE, AuthRoleGetRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.ROLES, AuthRoleListRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.ADD_ROLE, AuthRoleAddRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.DELETE_ROLE, AuthRoleDeleteRequest.getDefaultInstance()),
                        new GatewayCall(V3Method.GRANT_PERMISSION, AuthRoleGrantPermissionRequest.getDefaultInstance()),
                        new GatewayCall(
                                V3Method.REVOKE_PERMISSION, AuthRoleRevokePermissionRequest.getDefaultInstance()))
                .collect(Collectors.toUnmodifiableMap(route -> route.method().gatewayPath(), route -> route));
    }
}
