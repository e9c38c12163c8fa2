package io.e3fx.client.v3;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.auth.AccountAccess;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.PasswordCheck;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Permission.Access;
import io.e3fx.client.auth.Permission.Keys;
import io.e3fx.client.auth.Role;
import io.e3fx.client.auth.User;
import io.e3fx.client.auth.WritableKeys;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.ReadableKeys;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.AuthDisableRequest;
import io.e3fx.messages.AuthEnableRequest;
import io.e3fx.messages.AuthRoleAddRequest;
import io.e3fx.messages.AuthRoleDeleteRequest;
import io.e3fx.messages.AuthRoleGetRequest;
import io.e3fx.messages.AuthRoleGrantPermissionRequest;
import io.e3fx.messages.AuthRoleListRequest;
import io.e3fx.messages.AuthRoleRevokePermissionRequest;
import io.e3fx.messages.AuthUserAddRequest;
import io.e3fx.messages.AuthUserChangePasswordRequest;
import io.e3fx.messages.AuthUserDeleteRequest;
import io.e3fx.messages.AuthUserGetRequest;
import io.e3fx.messages.AuthUserGrantRoleRequest;
import io.e3fx.messages.AuthUserListRequest;
import io.e3fx.messages.AuthUserRevokeRoleRequest;
import io.e3fx.messages.AuthenticateRequest;
import java.util.List;

/** A client of the Auth service. Thread-safe. */
public final class V3AccountAccess implements AccountAccess {

    private static final Accounts HIDDEN = new Accounts(true, Accounts.Scope.NONE, List.of(), List.of());

    private final V3Calls calls;

    V3AccountAccess(V3Calls calls) {
        this.calls = calls;
    }

    @Override
    public Accounts read() throws EtcdException, InterruptedException {
        boolean isAuthEnabled = isAuthEnabled();
        List<String> users;
        List<String> roles;
        try {
            users = calls.call(V3Method.USERS, AuthUserListRequest.getDefaultInstance())
                    .value()
                    .getUsersList();
            roles = calls.call(V3Method.ROLES, AuthRoleListRequest.getDefaultInstance())
                    .value()
                    .getRolesList();
        } catch (RejectedException rejected) {
            // etcd ignores a certificate's CN without --client-cert-auth, and the CN need not name a user.
            boolean isUnknownUser = rejected.is(FailureCause.NO_USER) || rejected.is(FailureCause.ACCOUNT_NOT_FOUND);
            if (isAuthEnabled && isUnknownUser && calls.credentials().isEmpty()) {
                return HIDDEN;
            }
            if (!isAuthEnabled || !rejected.is(Reason.PERMISSION_DENIED)) {
                throw rejected;
            }
            return readOwnAccount();
        }
        return new Accounts(
                isAuthEnabled, Accounts.Scope.ALL, lookUpAll(users, this::user), lookUpAll(roles, this::role));
    }

    @Override
    public WritableKeys writableKeys() throws EtcdException, InterruptedException {
        return ReadableKeys.writable(calls);
    }

    @Override
    public PasswordCheck checkNewPassword(Credentials user) throws InterruptedException {
        return calls.checkPassword(user.user(), user.password());
    }

    /** Reads the current user's account and roles, which needs no special permission. */
    private Accounts readOwnAccount() throws EtcdException, InterruptedException {
        if (calls.userName().isEmpty()) {
            return HIDDEN;
        }
        User user = user(calls.userName().get());
        return new Accounts(true, Accounts.Scope.OWN, List.of(user), lookUpAll(user.roles(), this::role));
    }

    /** Logs in with empty credentials and inspects the error, because that works for every user and etcd version. */
    @Override
    public boolean isAuthEnabled() throws EtcdException, InterruptedException {
        try {
            calls.call(V3Method.AUTHENTICATE, AuthenticateRequest.getDefaultInstance());
            return true;
        } catch (RejectedException rejected) {
            return !rejected.is(FailureCause.AUTH_DISABLED);
        }
    }

    private User user(String name) throws EtcdException, InterruptedException {
        return new User(
                name,
                calls.inBulk()
                        .call(
                                V3Method.USER,
                                AuthUserGetRequest.newBuilder().setName(name).build())
                        .value()
                        .getRolesList());
    }

    private Role role(String name) throws EtcdException, InterruptedException {
        return Role.ofEntries(
                name,
                calls
                        .inBulk()
                        .call(
                                V3Method.ROLE,
                                AuthRoleGetRequest.newBuilder().setRole(name).build())
                        .value()
                        .getPermList()
                        .stream()
                        .map(V3AccountAccess::permission)
                        .toList());
    }

    public static Permission permission(io.e3fx.messages.Permission entry) {
        return new Permission(keys(entry.getKey(), entry.getRangeEnd()), access(entry.getPermType()));
    }

    /**
     * Reads several users or roles concurrently, because the API returns one at a time. Each read is a Raft entry, so
     * the budget must be able to slow them down.
     */
    private <T> List<T> lookUpAll(List<String> names, InFlight.Read<String, T, EtcdException> lookup)
            throws EtcdException, InterruptedException {
        return InFlight.map(calls.scheduler(), names, lookup);
    }

    @Override
    public void apply(AccountChange change) throws EtcdException, InterruptedException {
        switch (change) {
            case AccountChange.Enable() -> calls.call(V3Method.ENABLE_AUTH, AuthEnableRequest.getDefaultInstance());
            case AccountChange.Disable() -> calls.call(V3Method.DISABLE_AUTH, AuthDisableRequest.getDefaultInstance());
            case AccountChange.AddUser(var user) ->
                calls.call(
                        V3Method.ADD_USER,
                        AuthUserAddRequest.newBuilder()
                                .setName(user.user())
                                .setPassword(user.password())
                                .build());
            case AccountChange.SetPassword(var user) ->
                calls.call(
                        V3Method.CHANGE_PASSWORD,
                        AuthUserChangePasswordRequest.newBuilder()
                                .setName(user.user())
                                .setPassword(user.password())
                                .build());
            case AccountChange.RemoveUser(String name) ->
                calls.call(
                        V3Method.DELETE_USER,
                        AuthUserDeleteRequest.newBuilder().setName(name).build());
            case AccountChange.GrantRole(String user, String role) ->
                calls.call(
                        V3Method.GRANT_ROLE,
                        AuthUserGrantRoleRequest.newBuilder()
                                .setUser(user)
                                .setRole(role)
                                .build());
            case AccountChange.RevokeRole(String user, String role) ->
                calls.call(
                        V3Method.REVOKE_ROLE,
                        AuthUserRevokeRoleRequest.newBuilder()
                                .setName(user)
                                .setRole(role)
                                .build());
            case AccountChange.AddRole(String name) ->
                calls.call(
                        V3Method.ADD_ROLE,
                        AuthRoleAddRequest.newBuilder().setName(name).build());
            case AccountChange.RemoveRole(String name) ->
                calls.call(
                        V3Method.DELETE_ROLE,
                        AuthRoleDeleteRequest.newBuilder().setRole(name).build());
            case AccountChange.GrantPermission(String role, Permission permission) -> grantPermission(role, permission);
            case AccountChange.RevokePermission(String role, Permission permission) ->
                calls.call(
                        V3Method.REVOKE_PERMISSION,
                        AuthRoleRevokePermissionRequest.newBuilder()
                                .setRole(role)
                                .setKey(key(permission.keys()))
                                .setRangeEnd(rangeEnd(permission.keys()))
                                .build());
        }
    }

    private void grantPermission(String role, Permission permission) throws EtcdException, InterruptedException {
        calls.call(
                V3Method.GRANT_PERMISSION,
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(role)
                        .setPerm(io.e3fx.messages.Permission.newBuilder()
                                .setPermType(type(permission.access()))
                                .setKey(key(permission.keys()))
                                .setRangeEnd(rangeEnd(permission.keys())))
                        .build());
    }

    private static Access access(io.e3fx.messages.Permission.Type type) {
        return switch (type) {
            case READ -> Access.READ;
            case WRITE -> Access.WRITE;
            case READWRITE, UNRECOGNIZED -> Access.READ_WRITE;
        };
    }

    private static io.e3fx.messages.Permission.Type type(Access access) {
        return switch (access) {
            case READ -> io.e3fx.messages.Permission.Type.READ;
            case WRITE -> io.e3fx.messages.Permission.Type.WRITE;
            case READ_WRITE -> io.e3fx.messages.Permission.Type.READWRITE;
        };
    }

    private static Keys keys(ByteString key, ByteString rangeEnd) {
        if (rangeEnd.isEmpty()) {
            return new Keys.Key(Pairs.bytes(key));
        }
        ByteRange range = ByteRange.of(key, rangeEnd);
        return range.equals(ByteRange.withPrefix(range.from()))
                ? new Keys.Prefix(Pairs.bytes(range.from()))
                : new Keys.Range(Pairs.bytes(range.from()), Pairs.bytes(range.end()));
    }

    private static ByteString key(Keys keys) {
        return switch (keys) {
            case Keys.Key(Bytes name) -> Pairs.bytes(name);
            case Keys.Prefix _, Keys.Range _ -> ByteRange.of(keys.range()).key();
        };
    }

    private static ByteString rangeEnd(Keys keys) {
        return keys instanceof Keys.Key
                ? ByteString.EMPTY
                : ByteRange.of(keys.range()).rangeEnd();
    }
}
