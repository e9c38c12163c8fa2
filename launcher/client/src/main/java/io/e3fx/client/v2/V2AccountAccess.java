package io.e3fx.client.v2;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.auth.AccountAccess;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Permission.Access;
import io.e3fx.client.auth.Permission.Keys;
import io.e3fx.client.auth.User;
import io.e3fx.client.transport.FailureCause;
import java.util.List;
import java.util.stream.Stream;

/** Adapts v2 users and roles to the model that both APIs share. Thread-safe. */
final class V2AccountAccess implements AccountAccess {

    private static final String WILDCARD = "*";
    private static final int UNAUTHORIZED = 401;
    private static final int CONFLICT = 409;

    private final AuthClient auth;

    V2AccountAccess(AuthClient auth) {
        this.auth = auth;
    }

    @Override
    public boolean isAuthEnabled() throws EtcdException, InterruptedException {
        return auth.isEnabled().value();
    }

    @Override
    public Accounts read() throws EtcdException, InterruptedException {
        AuthClient.Protection protection = auth.protection().value();
        boolean isOn = protection == AuthClient.Protection.V2_AUTH;
        try {
            return new Accounts(
                    isOn,
                    Accounts.Scope.ALL,
                    auth.users().value(),
                    auth.roles().value().stream().map(V2AccountAccess::role).toList(),
                    protection == AuthClient.Protection.V3_ROOT);
        } catch (RejectedException rejected) {
            if (rejected.error().httpStatus() != UNAUTHORIZED) {
                throw rejected;
            }
            return new Accounts(isOn, Accounts.Scope.NONE, List.of(), List.of());
        }
    }

    private static io.e3fx.client.auth.Role role(AuthRole role) {
        return new io.e3fx.client.auth.Role(
                role.name(),
                Stream.concat(role.read().stream(), role.write().stream())
                        .distinct()
                        .sorted()
                        .map(pattern -> new Permission(keys(pattern), access(role, pattern)))
                        .toList());
    }

    private static Access access(AuthRole role, String pattern) {
        if (!role.write().contains(pattern)) {
            return Access.READ;
        }
        return role.read().contains(pattern) ? Access.READ_WRITE : Access.WRITE;
    }

    private static Keys keys(String pattern) {
        return pattern.endsWith(WILDCARD)
                ? new Keys.Prefix(Bytes.of(pattern.substring(0, pattern.length() - 1)))
                : new Keys.Key(Bytes.of(pattern));
    }

    private static String pattern(Keys keys) {
        return switch (keys) {
            case Keys.Key(Bytes name) -> name.text();
            case Keys.Prefix(Bytes start) -> start.text() + WILDCARD;
            case Keys.Range _ -> throw new IllegalArgumentException("the v2 API does not support key ranges");
        };
    }

    @Override
    public void apply(AccountChange change) throws EtcdException, InterruptedException {
        var _ = switch (change) {
            case AccountChange.Enable() -> auth.enable();
            case AccountChange.Disable() -> auth.disable();
            case AccountChange.AddUser(var user) -> {
                rejectIfExists(user.user());
                yield auth.putUser(user.user(), user.password());
            }
            case AccountChange.SetPassword(var user) -> auth.changePassword(user.user(), user.password());
            case AccountChange.RemoveUser(String name) -> auth.removeUser(name);
            case AccountChange.GrantRole(String user, String role) -> grantRole(user, role);
            case AccountChange.RevokeRole(String user, String role) -> auth.revokeRoles(user, List.of(role));
            case AccountChange.AddRole(String name) -> auth.createRole(name);
            case AccountChange.RemoveRole(String name) -> auth.removeRole(name);
            case AccountChange.GrantPermission(String role, Permission permission) -> grantPermission(role, permission);
            case AccountChange.RevokePermission(String role, Permission permission) ->
                auth.revoke(role, permission.access(), List.of(pattern(permission.keys())));
        };
    }

    /**
     * Throws if a user with this name exists. In v2, a request to create an existing user would change that user's
     * password.
     */
    private void rejectIfExists(String name) throws EtcdException, InterruptedException {
        Reply<List<User>> users = auth.users();
        if (users.value().stream().anyMatch(user -> user.name().equals(name))) {
            throw new RejectedException(
                    EtcdError.of(
                            Reason.REJECTED,
                            FailureCause.NAME_EXISTS,
                            CONFLICT,
                            "auth: User " + name + " already exists."),
                    users.endpoint());
        }
    }

    private Reply<User> grantRole(String user, String role) throws EtcdException, InterruptedException {
        Reply<User> now = auth.user(user);
        return now.value().roles().contains(role) ? now : auth.grantRoles(user, List.of(role));
    }

    /**
     * Sets a role's permission by granting the access that it lacks and revoking the access that it should lose. A
     * single grant would not do: in v2 it never removes access, and it fails if the role already has that access.
     */
    private Reply<AuthRole> grantPermission(String name, Permission permission)
            throws EtcdException, InterruptedException {
        String pattern = pattern(permission.keys());
        Reply<AuthRole> role = auth.role(name);
        boolean isRead = role.value().read().contains(pattern);
        boolean isWritten = role.value().write().contains(pattern);
        boolean reads = permission.access() != Access.WRITE;
        boolean writes = permission.access() != Access.READ;
        Reply<AuthRole> last = role;
        if ((reads && !isRead) || (writes && !isWritten)) {
            Access more = access(reads && !isRead, writes && !isWritten);
            last = auth.grant(name, more, List.of(pattern));
        }
        if ((isRead && !reads) || (isWritten && !writes)) {
            Access less = access(isRead && !reads, isWritten && !writes);
            last = auth.revoke(name, less, List.of(pattern));
        }
        return last;
    }

    private static Access access(boolean reads, boolean writes) {
        if (reads && writes) {
            return Access.READ_WRITE;
        }
        return reads ? Access.READ : Access.WRITE;
    }
}
