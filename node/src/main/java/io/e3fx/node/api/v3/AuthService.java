package io.e3fx.node.api.v3;

import com.google.protobuf.Message;
import io.e3fx.messages.AuthDisableRequest;
import io.e3fx.messages.AuthDisableResponse;
import io.e3fx.messages.AuthEnableRequest;
import io.e3fx.messages.AuthEnableResponse;
import io.e3fx.messages.AuthRoleAddRequest;
import io.e3fx.messages.AuthRoleAddResponse;
import io.e3fx.messages.AuthRoleDeleteRequest;
import io.e3fx.messages.AuthRoleDeleteResponse;
import io.e3fx.messages.AuthRoleGetRequest;
import io.e3fx.messages.AuthRoleGetResponse;
import io.e3fx.messages.AuthRoleGrantPermissionRequest;
import io.e3fx.messages.AuthRoleGrantPermissionResponse;
import io.e3fx.messages.AuthRoleListRequest;
import io.e3fx.messages.AuthRoleListResponse;
import io.e3fx.messages.AuthRoleRevokePermissionRequest;
import io.e3fx.messages.AuthRoleRevokePermissionResponse;
import io.e3fx.messages.AuthStatusRequest;
import io.e3fx.messages.AuthStatusResponse;
import io.e3fx.messages.AuthUserAddRequest;
import io.e3fx.messages.AuthUserChangePasswordRequest;
import io.e3fx.messages.AuthUserDeleteRequest;
import io.e3fx.messages.AuthUserDeleteResponse;
import io.e3fx.messages.AuthUserGetRequest;
import io.e3fx.messages.AuthUserGetResponse;
import io.e3fx.messages.AuthUserGrantRoleRequest;
import io.e3fx.messages.AuthUserGrantRoleResponse;
import io.e3fx.messages.AuthUserListRequest;
import io.e3fx.messages.AuthUserListResponse;
import io.e3fx.messages.AuthUserRevokeRoleRequest;
import io.e3fx.messages.AuthUserRevokeRoleResponse;
import io.e3fx.messages.AuthenticateRequest;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.v3.AuthStore;
import io.e3fx.node.v3.RequiredPermission;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3Rejection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** etcd's Auth service: users, roles, tokens, and enabling or disabling auth. */
final class AuthService {
    private static final Service SERVICE = new Service("/etcdserverpb.Auth/", "auth/");

    private final ServiceContext context;
    private final PasswordHashing passwords;

    AuthService(ServiceContext context, PasswordHashing passwords) {
        this.context = context;
        this.passwords = passwords;
    }

    List<Rpc<?, ?>> methods() {
        return Stream.of(authMethods(), userMethods(), roleMethods())
                .flatMap(List::stream)
                .toList();
    }

    private List<Rpc<?, ?>> authMethods() {
        return List.of(
                change(
                        "AuthEnable",
                        "enable",
                        AuthEnableRequest.getDefaultInstance(),
                        _ -> new V3AuthChange.Enable(),
                        header -> AuthEnableResponse.newBuilder()
                                .setHeader(header)
                                .build()),
                change(
                        "AuthDisable",
                        "disable",
                        AuthDisableRequest.getDefaultInstance(),
                        _ -> new V3AuthChange.Disable(),
                        header -> AuthDisableResponse.newBuilder()
                                .setHeader(header)
                                .build()),
                SERVICE.unary("AuthStatus", "status", AuthStatusRequest.getDefaultInstance(), this::status),
                SERVICE.unary(
                        "Authenticate",
                        "authenticate",
                        AuthenticateRequest.getDefaultInstance(),
                        passwords::authenticate));
    }

    private List<Rpc<?, ?>> userMethods() {
        return List.of(
                SERVICE.unary("UserAdd", "user/add", AuthUserAddRequest.getDefaultInstance(), passwords::addUser),
                SERVICE.unary("UserGet", "user/get", AuthUserGetRequest.getDefaultInstance(), this::getUser),
                SERVICE.unary("UserList", "user/list", AuthUserListRequest.getDefaultInstance(), this::listUsers),
                change(
                        "UserDelete",
                        "user/delete",
                        AuthUserDeleteRequest.getDefaultInstance(),
                        request -> new V3AuthChange.DeleteUser(request.getName()),
                        header -> AuthUserDeleteResponse.newBuilder()
                                .setHeader(header)
                                .build()),
                SERVICE.unary(
                        "UserChangePassword",
                        "user/changepw",
                        AuthUserChangePasswordRequest.getDefaultInstance(),
                        passwords::changePassword),
                change(
                        "UserGrantRole",
                        "user/grant",
                        AuthUserGrantRoleRequest.getDefaultInstance(),
                        request -> new V3AuthChange.GrantRole(request.getUser(), request.getRole()),
                        header -> AuthUserGrantRoleResponse.newBuilder()
                                .setHeader(header)
                                .build()),
                change(
                        "UserRevokeRole",
                        "user/revoke",
                        AuthUserRevokeRoleRequest.getDefaultInstance(),
                        request -> new V3AuthChange.RevokeRole(request.getName(), request.getRole()),
                        header -> AuthUserRevokeRoleResponse.newBuilder()
                                .setHeader(header)
                                .build()));
    }

    private List<Rpc<?, ?>> roleMethods() {
        return List.of(
                change(
                        "RoleAdd",
                        "role/add",
                        AuthRoleAddRequest.getDefaultInstance(),
                        request -> new V3AuthChange.AddRole(request.getName()),
                        header -> AuthRoleAddResponse.newBuilder()
                                .setHeader(header)
                                .build()),
                SERVICE.unary("RoleGet", "role/get", AuthRoleGetRequest.getDefaultInstance(), this::getRole),
                SERVICE.unary("RoleList", "role/list", AuthRoleListRequest.getDefaultInstance(), this::listRoles),
                change(
                        "RoleDelete",
                        "role/delete",
                        AuthRoleDeleteRequest.getDefaultInstance(),
                        request -> new V3AuthChange.DeleteRole(request.getRole()),
                        header -> AuthRoleDeleteResponse.newBuilder()
                                .setHeader(header)
                                .build()),
                SERVICE.unary(
                        "RoleGrantPermission",
                        "role/grant",
                        AuthRoleGrantPermissionRequest.getDefaultInstance(),
                        this::grantPermission),
                change(
                        "RoleRevokePermission",
                        "role/revoke",
                        AuthRoleRevokePermissionRequest.getDefaultInstance(),
                        request -> new V3AuthChange.RevokePermission(
                                request.getRole(), KvMessages.keys(request.getKey(), request.getRangeEnd())),
                        header -> AuthRoleRevokePermissionResponse.newBuilder()
                                .setHeader(header)
                                .build()));
    }

    private <Q extends Message, R extends Message> Rpc<Q, R> change(
            String name,
            String gatewayName,
            Q emptyRequest,
            Function<Q, V3AuthChange> command,
            Function<ResponseHeader, R> respond) {
        return SERVICE.unary(
                name,
                gatewayName,
                emptyRequest,
                (call, request, responder) -> context.change(call, command.apply(request), responder, respond));
    }

    private void status(Call call, AuthStatusRequest request, Responder<AuthStatusResponse> responder) {
        read(
                call,
                new RequiredPermission.Root(),
                responder,
                (auth, header) -> responder.send(AuthStatusResponse.newBuilder()
                        .setHeader(header)
                        .setEnabled(auth.isEnabled())
                        .setAuthRevision(auth.revision())
                        .build()));
    }

    private void getUser(Call call, AuthUserGetRequest request, Responder<AuthUserGetResponse> responder) {
        read(
                call,
                new RequiredPermission.SameUser(request.getName()),
                responder,
                (auth, header) -> respond(
                        auth.user(request.getName())
                                .map(user -> AuthUserGetResponse.newBuilder()
                                        .setHeader(header)
                                        .addAllRoles(user.roles())
                                        .build()),
                        V3Rejection.USER_NOT_FOUND,
                        responder));
    }

    private void listUsers(Call call, AuthUserListRequest request, Responder<AuthUserListResponse> responder) {
        read(
                call,
                new RequiredPermission.Root(),
                responder,
                (auth, header) -> responder.send(AuthUserListResponse.newBuilder()
                        .setHeader(header)
                        .addAllUsers(auth.users().keySet())
                        .build()));
    }

    private void getRole(Call call, AuthRoleGetRequest request, Responder<AuthRoleGetResponse> responder) {
        read(
                call,
                new RequiredPermission.HasRole(request.getRole()),
                responder,
                (auth, header) -> respond(
                        auth.role(request.getRole())
                                .map(role -> AuthRoleGetResponse.newBuilder()
                                        .setHeader(header)
                                        .addAllPerm(AuthMessages.permissions(role))
                                        .build()),
                        V3Rejection.ROLE_NOT_FOUND,
                        responder));
    }

    private void listRoles(Call call, AuthRoleListRequest request, Responder<AuthRoleListResponse> responder) {
        read(
                call,
                new RequiredPermission.Root(),
                responder,
                (auth, header) -> responder.send(AuthRoleListResponse.newBuilder()
                        .setHeader(header)
                        .addAllRoles(auth.roles().keySet())
                        .build()));
    }

    private static <M> void respond(Optional<M> found, V3Rejection otherwise, Responder<M> responder) {
        found.ifPresentOrElse(responder::send, () -> responder.reject(Statuses.of(otherwise)));
    }

    private void read(
            Call call,
            RequiredPermission required,
            Responder<?> responder,
            BiConsumer<AuthStore, ResponseHeader> reader) {
        context.read(
                call,
                ServiceContext.Consistency.LINEARIZABLE,
                required,
                responder,
                applied -> reader.accept(applied.state().v3Auth(), context.header(applied)));
    }

    private void grantPermission(
            Call call, AuthRoleGrantPermissionRequest request, Responder<AuthRoleGrantPermissionResponse> responder) {
        AuthMessages.permission(request)
                .ifPresentOrElse(
                        permission -> context.change(
                                call,
                                new V3AuthChange.GrantPermission(request.getName(), permission),
                                responder,
                                header -> AuthRoleGrantPermissionResponse.newBuilder()
                                        .setHeader(header)
                                        .build()),
                        () -> responder.reject(Statuses.of(V3Rejection.PERMISSION_NOT_GIVEN)));
    }
}
