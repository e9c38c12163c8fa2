package io.e3fx.node.v3;

import io.e3fx.node.v3.AuthStore.Transition;
import java.util.Optional;
import java.util.function.Function;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** Validates and applies auth changes, with the checks in etcd's order. */
final class V3AuthRules {
    private V3AuthRules() {}

    static Transition apply(AuthStore auth, V3AuthChange command) {
        return switch (command) {
            case V3AuthChange.Enable() -> enable(auth);
            case V3AuthChange.Disable() -> auth.isEnabled() ? done(auth.disabled()) : done(auth);
            case V3AuthChange.AddUser(var name, var password) -> addUser(auth, name, password);
            case V3AuthChange.DeleteUser(var name) -> deleteUser(auth, name);
            case V3AuthChange.ChangePassword(var name, var password) ->
                changeUser(auth, name, user -> done(auth.with(user.withPassword(password))));
            case V3AuthChange.GrantRole(var user, var role) -> grant(auth, user, role);
            case V3AuthChange.RevokeRole(var user, var role) -> revoke(auth, user, role);
            case V3AuthChange.AddRole(var name) -> addRole(auth, name);
            case V3AuthChange.DeleteRole(var name) -> deleteRole(auth, name);
            case V3AuthChange.GrantPermission(var name, var permission) ->
                changeRole(auth, name, role -> done(auth.with(role.with(permission))));
            case V3AuthChange.RevokePermission(var name, var keys) ->
                changeRole(
                        auth,
                        name,
                        role -> role.permissions().containsKey(keys)
                                ? done(auth.with(role.without(keys)))
                                : rejected(auth, V3Rejection.PERMISSION_NOT_GRANTED));
            case V3AuthChange.Login(var name, var password, var _) -> login(auth, name, password);
        };
    }

    /** Enables auth without incrementing the auth revision, so that tokens stay valid. */
    private static Transition enable(AuthStore auth) {
        Optional<V3User> root = auth.user(V3User.ROOT);
        if (auth.isEnabled()) {
            return done(auth);
        }
        if (root.isEmpty()) {
            return rejected(auth, V3Rejection.ROOT_USER_MISSING);
        }
        return root.get().hasRootRole() ? done(auth.enabled()) : rejected(auth, V3Rejection.ROOT_ROLE_MISSING);
    }

    private static Transition addUser(AuthStore auth, String name, Optional<V3PasswordHash> password) {
        if (name.isEmpty()) {
            return rejected(auth, V3Rejection.USER_EMPTY);
        }
        return auth.user(name).isPresent()
                ? rejected(auth, V3Rejection.USER_EXISTS)
                : done(auth.with(new V3User(name, password, TreePSet.empty())));
    }

    private static Transition deleteUser(AuthStore auth, String name) {
        return auth.isEnabled() && name.equals(V3User.ROOT)
                ? rejected(auth, V3Rejection.INVALID_AUTH_MANAGEMENT)
                : changeUser(auth, name, _ -> done(auth.withoutUser(name)));
    }

    private static Transition grant(AuthStore auth, String name, String role) {
        return changeUser(auth, name, user -> {
            if (!role.equals(V3Role.ROOT) && auth.role(role).isEmpty()) {
                return rejected(auth, V3Rejection.ROLE_NOT_FOUND);
            }
            return user.roles().contains(role)
                    ? done(auth)
                    : done(auth.with(user.withRoles(user.roles().plus(role))));
        });
    }

    private static Transition revoke(AuthStore auth, String name, String role) {
        if (auth.isEnabled() && name.equals(V3User.ROOT) && role.equals(V3Role.ROOT)) {
            return rejected(auth, V3Rejection.INVALID_AUTH_MANAGEMENT);
        }
        return changeUser(
                auth,
                name,
                user -> user.roles().contains(role)
                        ? done(auth.with(user.withRoles(user.roles().minus(role))))
                        : rejected(auth, V3Rejection.ROLE_NOT_GRANTED));
    }

    private static Transition addRole(AuthStore auth, String name) {
        if (name.isEmpty()) {
            return rejected(auth, V3Rejection.ROLE_EMPTY);
        }
        return auth.role(name).isPresent()
                ? rejected(auth, V3Rejection.ROLE_EXISTS)
                : done(auth.with(new V3Role(name, TreePMap.empty())));
    }

    private static Transition deleteRole(AuthStore auth, String name) {
        return auth.isEnabled() && name.equals(V3Role.ROOT)
                ? rejected(auth, V3Rejection.INVALID_AUTH_MANAGEMENT)
                : changeRole(auth, name, _ -> done(auth.withoutRole(name)));
    }

    /**
     * Applies a login. The member that proposed it has already verified the password, so this method checks only that
     * auth is still enabled and that the password has not changed.
     */
    private static Transition login(AuthStore auth, String name, V3PasswordHash password) {
        if (!auth.isEnabled()) {
            return rejected(auth, V3Rejection.AUTH_NOT_ENABLED);
        }
        return auth.user(name)
                        .flatMap(V3User::password)
                        .filter(password::equals)
                        .isPresent()
                ? done(auth)
                : rejected(auth, V3Rejection.AUTH_FAILED);
    }

    private static Transition changeUser(AuthStore auth, String name, Function<V3User, Transition> change) {
        return auth.user(name).map(change).orElseGet(() -> rejected(auth, V3Rejection.USER_NOT_FOUND));
    }

    private static Transition changeRole(AuthStore auth, String name, Function<V3Role, Transition> change) {
        return auth.role(name).map(change).orElseGet(() -> rejected(auth, V3Rejection.ROLE_NOT_FOUND));
    }

    private static Transition done(AuthStore next) {
        return new Transition(next, Optional.empty());
    }

    private static Transition rejected(AuthStore auth, V3Rejection rejection) {
        return new Transition(auth, Optional.of(rejection));
    }
}
