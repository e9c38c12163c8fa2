package io.e3fx.app.console;

import com.google.protobuf.Message;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.v3.rpc.GatewayCall;
import io.e3fx.keyspace.request.ApiRequest;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.AuthDisableRequest;
import io.e3fx.messages.AuthEnableRequest;
import io.e3fx.messages.AuthRoleAddRequest;
import io.e3fx.messages.AuthRoleGrantPermissionRequest;
import io.e3fx.messages.AuthUserAddRequest;
import io.e3fx.messages.AuthUserGrantRoleRequest;
import io.e3fx.messages.CompactionRequest;
import io.e3fx.messages.DefragmentRequest;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.LeaseGrantRequest;
import io.e3fx.messages.LeaseKeepAliveRequest;
import io.e3fx.messages.LeaseRevokeRequest;
import io.e3fx.messages.MemberAddRequest;
import io.e3fx.messages.MemberPromoteRequest;
import io.e3fx.messages.MemberRemoveRequest;
import io.e3fx.messages.MemberUpdateRequest;
import io.e3fx.messages.MoveLeaderRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.SnapshotRequest;
import io.e3fx.messages.TxnRequest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a request does to the cluster, which decides whether it is rejected, needs write access or needs a confirmation.
 * Applies to etcdctl commands, curl commands and resent requests alike.
 */
enum RequestEffect {
    READ(null, null),
    PUT(Need.PUT, null),
    DELETE(Need.DELETE, null),
    /** Deletes ranges of v3 keys. The confirmation counts them if it can. */
    DELETE_RANGE(Need.DELETE, "run.uncounted"),
    PUT_AND_DELETE_RANGE(Need.PUT, "run.uncounted"),
    REVOKE_LEASE(Need.DELETE, "run.uncounted"),
    DELETE_V2_DIRECTORY(Need.MAINTAIN, "run.uncounted"),
    /** Any other change that needs no confirmation, such as a new lease or user. */
    OTHER_CHANGE(Need.MAINTAIN, null),
    IRREVERSIBLE(Need.MAINTAIN, "run.noUndo"),
    COMPACT(Need.MAINTAIN, "run.compacts"),
    ENABLE_AUTH(Need.MAINTAIN, "run.enablesAuth"),
    DISABLE_AUTH(Need.MAINTAIN, "accounts.DISABLE.sentence"),
    UNKNOWN(Need.MAINTAIN, "run.unparsed"),
    /** Left to the Cluster page, which checks the members first. */
    MEMBER_OPERATION(Need.MAINTAIN, null);

    private final @Nullable Need need;
    private final @Nullable String warning;

    RequestEffect(@Nullable Need need, @Nullable String warning) {
        this.need = need;
        this.warning = warning;
    }

    static RequestEffect of(ApiRequest request) {
        return switch (request) {
            case ApiRequest.V3(GatewayCall call) -> of(call);
            case ApiRequest.Read _ -> READ;
            case ApiRequest.V2Write write ->
                write.isRecursive() && write.type() == EventType.DELETE ? DELETE_V2_DIRECTORY : OTHER_CHANGE;
            case ApiRequest.V2Members _ -> MEMBER_OPERATION;
            case ApiRequest.V2Auth auth ->
                switch (auth.change()) {
                    case ENABLE -> ENABLE_AUTH;
                    case DISABLE -> DISABLE_AUTH;
                    case ACCOUNT -> IRREVERSIBLE;
                };
            case ApiRequest.Unparsed unparsed ->
                unparsed.route()
                        .map(RequestEffect::of)
                        .filter(MEMBER_OPERATION::equals)
                        .orElse(UNKNOWN);
        };
    }

    static RequestEffect of(GatewayCall call) {
        return switch (call.message()) {
            case MemberAddRequest _,
                    MemberRemoveRequest _,
                    MemberUpdateRequest _,
                    MemberPromoteRequest _,
                    MoveLeaderRequest _,
                    DefragmentRequest _,
                    SnapshotRequest _ -> MEMBER_OPERATION;
            case Message _ when call.isRead() -> READ;
            case PutRequest _, DeleteRangeRequest _, TxnRequest _ -> ofWrites(GatewayCall.writes(call.message()));
            case LeaseRevokeRequest _ -> REVOKE_LEASE;
            case CompactionRequest _ -> COMPACT;
            case AuthEnableRequest _ -> ENABLE_AUTH;
            case AuthDisableRequest _ -> DISABLE_AUTH;
            case AlarmRequest alarm when alarm.getAction() == AlarmRequest.AlarmAction.DEACTIVATE -> OTHER_CHANGE;
            case LeaseGrantRequest _,
                    LeaseKeepAliveRequest _,
                    AuthUserAddRequest _,
                    AuthRoleAddRequest _,
                    AuthUserGrantRoleRequest _,
                    AuthRoleGrantPermissionRequest _ -> OTHER_CHANGE;
            default -> IRREVERSIBLE;
        };
    }

    private static RequestEffect ofWrites(List<GatewayCall.KeyWrite> writes) {
        boolean puts = writes.stream().anyMatch(write -> write.type() == EventType.PUT);
        if (writes.stream().allMatch(write -> write.rangeEnd().isEmpty())) {
            return puts ? PUT : DELETE;
        }
        return puts ? PUT_AND_DELETE_RANGE : DELETE_RANGE;
    }

    /** Returns the kind of write access that the request needs; empty for a read. */
    Optional<Need> need() {
        return Optional.ofNullable(need);
    }

    /** Returns the key of the warning that the user must confirm, if any. */
    Optional<String> warning() {
        return Optional.ofNullable(warning);
    }

    /** Whether the request may delete many v3 keys, which can be counted first. */
    boolean isCountable() {
        return this == DELETE_RANGE || this == PUT_AND_DELETE_RANGE || this == REVOKE_LEASE;
    }
}
