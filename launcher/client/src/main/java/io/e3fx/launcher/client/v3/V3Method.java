package io.e3fx.launcher.client.v3;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.e3fx.messages.AlarmResponse;
import io.e3fx.messages.AuthEnableResponse;
import io.e3fx.messages.AuthRoleGetResponse;
import io.e3fx.messages.AuthRoleListResponse;
import io.e3fx.messages.AuthUserGetResponse;
import io.e3fx.messages.AuthUserListResponse;
import io.e3fx.messages.AuthenticateResponse;
import io.e3fx.messages.CompactionResponse;
import io.e3fx.messages.DefragmentResponse;
import io.e3fx.messages.LeaseGrantResponse;
import io.e3fx.messages.LeaseKeepAliveResponse;
import io.e3fx.messages.LeaseLeasesResponse;
import io.e3fx.messages.LeaseRevokeResponse;
import io.e3fx.messages.LeaseTimeToLiveResponse;
import io.e3fx.messages.MemberListResponse;
import io.e3fx.messages.MoveLeaderResponse;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.SnapshotResponse;
import io.e3fx.messages.StatusResponse;
import io.e3fx.messages.TxnResponse;
import io.e3fx.messages.WatchResponse;
import java.util.function.Function;

/**
 * A method of the API.
 *
 * @param path as gRPC names it
 * @param gatewayPath as the JSON gateway names it
 * @param isRead whether it may be asked again although it may have been done
 * @param parser reads its answers
 * @param header finds the header of an answer
 */
record V3Method<A extends Message>(
        String path, String gatewayPath, boolean isRead, Parser<A> parser, Function<A, ResponseHeader> header) {

    static final V3Method<RangeResponse> RANGE =
            read("KV/Range", "kv/range", RangeResponse.parser(), RangeResponse::getHeader);

    static final V3Method<TxnResponse> TXN = write("KV/Txn", "kv/txn", TxnResponse.parser(), TxnResponse::getHeader);

    /** A transaction that changes nothing. */
    static final V3Method<TxnResponse> READING_TXN =
            read("KV/Txn", "kv/txn", TxnResponse.parser(), TxnResponse::getHeader);

    static final V3Method<WatchResponse> WATCH =
            read("Watch/Watch", "watch", WatchResponse.parser(), WatchResponse::getHeader);

    static final V3Method<LeaseGrantResponse> GRANT =
            write("Lease/LeaseGrant", "lease/grant", LeaseGrantResponse.parser(), LeaseGrantResponse::getHeader);

    static final V3Method<LeaseRevokeResponse> REVOKE =
            write("Lease/LeaseRevoke", "lease/revoke", LeaseRevokeResponse.parser(), LeaseRevokeResponse::getHeader);

    static final V3Method<LeaseTimeToLiveResponse> TIME_TO_LIVE = read(
            "Lease/LeaseTimeToLive",
            "lease/timetolive",
            LeaseTimeToLiveResponse.parser(),
            LeaseTimeToLiveResponse::getHeader);

    static final V3Method<LeaseLeasesResponse> LEASES =
            read("Lease/LeaseLeases", "lease/leases", LeaseLeasesResponse.parser(), LeaseLeasesResponse::getHeader);

    /** A stream, of which each question can have a call of its own. */
    static final V3Method<LeaseKeepAliveResponse> KEEP_ALIVE = write(
            "Lease/LeaseKeepAlive",
            "lease/keepalive",
            LeaseKeepAliveResponse.parser(),
            LeaseKeepAliveResponse::getHeader);

    static final V3Method<MemberListResponse> MEMBERS = read(
            "Cluster/MemberList", "cluster/member/list", MemberListResponse.parser(), MemberListResponse::getHeader);

    static final V3Method<StatusResponse> STATUS =
            read("Maintenance/Status", "maintenance/status", StatusResponse.parser(), StatusResponse::getHeader);

    static final V3Method<CompactionResponse> COMPACT =
            write("KV/Compact", "kv/compaction", CompactionResponse.parser(), CompactionResponse::getHeader);

    static final V3Method<AlarmResponse> ALARM =
            write("Maintenance/Alarm", "maintenance/alarm", AlarmResponse.parser(), AlarmResponse::getHeader);

    static final V3Method<DefragmentResponse> DEFRAGMENT = write(
            "Maintenance/Defragment",
            "maintenance/defragment",
            DefragmentResponse.parser(),
            DefragmentResponse::getHeader);

    static final V3Method<MoveLeaderResponse> MOVE_LEADER = write(
            "Maintenance/MoveLeader",
            "maintenance/transfer-leadership",
            MoveLeaderResponse.parser(),
            MoveLeaderResponse::getHeader);

    static final V3Method<SnapshotResponse> SNAPSHOT = read(
            "Maintenance/Snapshot", "maintenance/snapshot", SnapshotResponse.parser(), SnapshotResponse::getHeader);

    static final V3Method<AuthenticateResponse> AUTHENTICATE = read(
            "Auth/Authenticate", "auth/authenticate", AuthenticateResponse.parser(), AuthenticateResponse::getHeader);

    static final V3Method<AuthUserGetResponse> USER =
            read("Auth/UserGet", "auth/user/get", AuthUserGetResponse.parser(), AuthUserGetResponse::getHeader);

    static final V3Method<AuthRoleGetResponse> ROLE =
            read("Auth/RoleGet", "auth/role/get", AuthRoleGetResponse.parser(), AuthRoleGetResponse::getHeader);

    static final V3Method<AuthUserListResponse> USERS =
            read("Auth/UserList", "auth/user/list", AuthUserListResponse.parser(), AuthUserListResponse::getHeader);

    static final V3Method<AuthRoleListResponse> ROLES =
            read("Auth/RoleList", "auth/role/list", AuthRoleListResponse.parser(), AuthRoleListResponse::getHeader);

    /** A change of users or roles: all such answers have a header alone. */
    static V3Method<AuthEnableResponse> ofAccounts(String name, String gateway) {
        return write("Auth/" + name, "auth/" + gateway, AuthEnableResponse.parser(), AuthEnableResponse::getHeader);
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
