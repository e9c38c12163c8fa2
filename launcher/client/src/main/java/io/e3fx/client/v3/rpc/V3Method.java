package io.e3fx.client.v3.rpc;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.e3fx.messages.AlarmResponse;
import io.e3fx.messages.AuthEnableResponse;
import io.e3fx.messages.AuthRoleGetResponse;
import io.e3fx.messages.AuthRoleListResponse;
import io.e3fx.messages.AuthStatusResponse;
import io.e3fx.messages.AuthUserGetResponse;
import io.e3fx.messages.AuthUserListResponse;
import io.e3fx.messages.AuthenticateResponse;
import io.e3fx.messages.CompactionResponse;
import io.e3fx.messages.DefragmentResponse;
import io.e3fx.messages.DeleteRangeResponse;
import io.e3fx.messages.HashKVResponse;
import io.e3fx.messages.LeaseGrantResponse;
import io.e3fx.messages.LeaseKeepAliveResponse;
import io.e3fx.messages.LeaseLeasesResponse;
import io.e3fx.messages.LeaseRevokeResponse;
import io.e3fx.messages.LeaseTimeToLiveResponse;
import io.e3fx.messages.MemberAddResponse;
import io.e3fx.messages.MemberListResponse;
import io.e3fx.messages.MemberPromoteResponse;
import io.e3fx.messages.MemberRemoveResponse;
import io.e3fx.messages.MemberUpdateResponse;
import io.e3fx.messages.MoveLeaderResponse;
import io.e3fx.messages.PutResponse;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.SnapshotResponse;
import io.e3fx.messages.StatusResponse;
import io.e3fx.messages.TxnResponse;
import io.e3fx.messages.WatchResponse;
import java.util.function.Function;

/**
 * A method of the v3 API.
 *
 * @param path the gRPC path
 * @param gatewayPath the JSON gateway path
 * @param isRead whether a call may be retried even if it might have been executed
 * @param parser parses a response
 * @param header extracts the header of a response
 */
public record V3Method<A extends Message>(
        String path, String gatewayPath, boolean isRead, Parser<A> parser, Function<A, ResponseHeader> header) {

    public static final V3Method<RangeResponse> RANGE =
            read("KV/Range", "kv/range", RangeResponse.parser(), RangeResponse::getHeader);

    public static final V3Method<PutResponse> PUT =
            write("KV/Put", "kv/put", PutResponse.parser(), PutResponse::getHeader);

    public static final V3Method<DeleteRangeResponse> DELETE_RANGE =
            write("KV/DeleteRange", "kv/deleterange", DeleteRangeResponse.parser(), DeleteRangeResponse::getHeader);

    public static final V3Method<TxnResponse> TXN =
            write("KV/Txn", "kv/txn", TxnResponse.parser(), TxnResponse::getHeader);

    public static final V3Method<WatchResponse> WATCH =
            read("Watch/Watch", "watch", WatchResponse.parser(), WatchResponse::getHeader);

    public static final V3Method<LeaseGrantResponse> GRANT =
            write("Lease/LeaseGrant", "lease/grant", LeaseGrantResponse.parser(), LeaseGrantResponse::getHeader);

    public static final V3Method<LeaseRevokeResponse> REVOKE =
            write("Lease/LeaseRevoke", "lease/revoke", LeaseRevokeResponse.parser(), LeaseRevokeResponse::getHeader);

    public static final V3Method<LeaseTimeToLiveResponse> TIME_TO_LIVE = read(
            "Lease/LeaseTimeToLive",
            "lease/timetolive",
            LeaseTimeToLiveResponse.parser(),
            LeaseTimeToLiveResponse::getHeader);

    public static final V3Method<LeaseLeasesResponse> LEASES =
            read("Lease/LeaseLeases", "lease/leases", LeaseLeasesResponse.parser(), LeaseLeasesResponse::getHeader);

    /** Renews a lease. This is a streaming method, but it can also be called like a unary one. */
    public static final V3Method<LeaseKeepAliveResponse> KEEP_ALIVE = write(
            "Lease/LeaseKeepAlive",
            "lease/keepalive",
            LeaseKeepAliveResponse.parser(),
            LeaseKeepAliveResponse::getHeader);

    public static final V3Method<MemberListResponse> MEMBERS = read(
            "Cluster/MemberList", "cluster/member/list", MemberListResponse.parser(), MemberListResponse::getHeader);

    public static final V3Method<MemberAddResponse> MEMBER_ADD =
            write("Cluster/MemberAdd", "cluster/member/add", MemberAddResponse.parser(), MemberAddResponse::getHeader);

    public static final V3Method<MemberRemoveResponse> MEMBER_REMOVE = write(
            "Cluster/MemberRemove",
            "cluster/member/remove",
            MemberRemoveResponse.parser(),
            MemberRemoveResponse::getHeader);

    public static final V3Method<MemberUpdateResponse> MEMBER_UPDATE = write(
            "Cluster/MemberUpdate",
            "cluster/member/update",
            MemberUpdateResponse.parser(),
            MemberUpdateResponse::getHeader);

    public static final V3Method<MemberPromoteResponse> MEMBER_PROMOTE = write(
            "Cluster/MemberPromote",
            "cluster/member/promote",
            MemberPromoteResponse.parser(),
            MemberPromoteResponse::getHeader);

    public static final V3Method<StatusResponse> STATUS =
            read("Maintenance/Status", "maintenance/status", StatusResponse.parser(), StatusResponse::getHeader);

    public static final V3Method<HashKVResponse> HASH_KV =
            read("Maintenance/HashKV", "maintenance/hashkv", HashKVResponse.parser(), HashKVResponse::getHeader);
    public static final V3Method<CompactionResponse> COMPACT =
            write("KV/Compact", "kv/compaction", CompactionResponse.parser(), CompactionResponse::getHeader);

    public static final V3Method<AlarmResponse> ALARM =
            write("Maintenance/Alarm", "maintenance/alarm", AlarmResponse.parser(), AlarmResponse::getHeader);

    public static final V3Method<DefragmentResponse> DEFRAGMENT = write(
            "Maintenance/Defragment",
            "maintenance/defragment",
            DefragmentResponse.parser(),
            DefragmentResponse::getHeader);

    public static final V3Method<MoveLeaderResponse> MOVE_LEADER = write(
            "Maintenance/MoveLeader",
            "maintenance/transfer-leadership",
            MoveLeaderResponse.parser(),
            MoveLeaderResponse::getHeader);

    public static final V3Method<SnapshotResponse> SNAPSHOT = read(
            "Maintenance/Snapshot", "maintenance/snapshot", SnapshotResponse.parser(), SnapshotResponse::getHeader);

    public static final V3Method<AuthenticateResponse> AUTHENTICATE = read(
            "Auth/Authenticate", "auth/authenticate", AuthenticateResponse.parser(), AuthenticateResponse::getHeader);

    public static final V3Method<AuthUserGetResponse> USER =
            read("Auth/UserGet", "auth/user/get", AuthUserGetResponse.parser(), AuthUserGetResponse::getHeader);

    public static final V3Method<AuthRoleGetResponse> ROLE =
            read("Auth/RoleGet", "auth/role/get", AuthRoleGetResponse.parser(), AuthRoleGetResponse::getHeader);

    public static final V3Method<AuthUserListResponse> USERS =
            read("Auth/UserList", "auth/user/list", AuthUserListResponse.parser(), AuthUserListResponse::getHeader);

    public static final V3Method<AuthRoleListResponse> ROLES =
            read("Auth/RoleList", "auth/role/list", AuthRoleListResponse.parser(), AuthRoleListResponse::getHeader);
    public static final V3Method<AuthStatusResponse> AUTH_STATUS =
            read("Auth/AuthStatus", "auth/status", AuthStatusResponse.parser(), AuthStatusResponse::getHeader);

    public static final V3Method<AuthEnableResponse> ENABLE_AUTH = ofAccounts("AuthEnable", "enable");
    public static final V3Method<AuthEnableResponse> DISABLE_AUTH = ofAccounts("AuthDisable", "disable");
    public static final V3Method<AuthEnableResponse> ADD_USER = ofAccounts("UserAdd", "user/add");
    public static final V3Method<AuthEnableResponse> CHANGE_PASSWORD =
            ofAccounts("UserChangePassword", "user/changepw");
    public static final V3Method<AuthEnableResponse> DELETE_USER = ofAccounts("UserDelete", "user/delete");
    public static final V3Method<AuthEnableResponse> GRANT_ROLE = ofAccounts("UserGrantRole", "user/grant");
    public static final V3Method<AuthEnableResponse> REVOKE_ROLE = ofAccounts("UserRevokeRole", "user/revoke");
    public static final V3Method<AuthEnableResponse> ADD_ROLE = ofAccounts("RoleAdd", "role/add");
    public static final V3Method<AuthEnableResponse> DELETE_ROLE = ofAccounts("RoleDelete", "role/delete");
    public static final V3Method<AuthEnableResponse> GRANT_PERMISSION = ofAccounts("RoleGrantPermission", "role/grant");
    public static final V3Method<AuthEnableResponse> REVOKE_PERMISSION =
            ofAccounts("RoleRevokePermission", "role/revoke");

    /**
     * Creates a method that changes users or roles. The response of every such method contains only a header, so it can
     * be parsed as an {@code AuthEnableResponse}.
     */
    private static V3Method<AuthEnableResponse> ofAccounts(String name, String gateway) {
        return write("Auth/" + name, "auth/" + gateway, AuthEnableResponse.parser(), AuthEnableResponse::getHeader);
    }

    /** Marks this method as safe to retry, so that it fails over as a read does. */
    public V3Method<A> asRead() {
        return new V3Method<>(path, gatewayPath, true, parser, header);
    }

    private static <A extends Message> V3Method<A> read(
            String name, String gateway, Parser<A> parser, Function<A, ResponseHeader> header) {
        return new V3Method<>("/etcdserverpb." + name, "/v3/" + gateway, true, parser, header);
    }

    private static <A extends Message> V3Method<A> write(
            String name, String gateway, Parser<A> parser, Function<A, ResponseHeader> header) {
        return new V3Method<>("/etcdserverpb." + name, "/v3/" + gateway, false, parser, header);
    }
}
