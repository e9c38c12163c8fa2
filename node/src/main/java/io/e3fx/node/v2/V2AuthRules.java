package io.e3fx.node.v2;

import io.e3fx.node.v2.Auth.Phase;
import io.e3fx.node.v2.Auth.Transition;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Validates and applies auth changes. The checks run in the same order as in etcd (recorded cases auth-roles,
 * auth-users, auth-enable-errors). Each change is atomic, whereas etcd splits it into several requests.
 */
final class V2AuthRules {
    /**
     * The number of keys that etcd creates before its first auth write: the auth, user and role directories, and the
     * enabled flag.
     */
    private static final int INITIAL_WRITES = 4;

    private V2AuthRules() {}

    static Transition apply(Auth auth, V2AuthChange change) {
        return switch (change) {
            case V2AuthChange.PutUser put -> put(auth, put);
            case V2AuthChange.UpdateUser update -> update(auth, update);
            case V2AuthChange.DeleteUser(String name) -> deleteUser(auth, name);
            case V2AuthChange.CreateRole(String name, V2Permissions permissions) ->
                create(auth, new V2Role(name, permissions));
            case V2AuthChange.UpdateRole update -> update(auth, update);
            case V2AuthChange.DeleteRole(String name) -> deleteRole(auth, name);
            case V2AuthChange.Enable() -> enable(auth);
            case V2AuthChange.Disable() -> disable(auth);
        };
    }

    private static Transition put(Auth auth, V2AuthChange.PutUser put) {
        Optional<V2User> existing = auth.user(put.name());
        if (existing.isPresent() && put.roles().isEmpty()) {
            return update(auth, new V2AuthChange.UpdateUser(put.name(), put.password(), List.of(), List.of()));
        }
        if (put.password().isEmpty()) {
            return rejected(
                    auth,
                    new AuthRejection.Invalid("auth: Cannot create user " + put.name() + " with an empty password"));
        }
        if (existing.isPresent()) {
            return rejectedOnWrite(auth, new AuthRejection.Conflict("auth: User " + put.name() + " already exists."));
        }
        V2User user = new V2User(put.name(), put.password().get(), put.roles()).withImplicitRootRole();
        return written(auth, auth.with(user), new AuthOutcome.UserCreated(user));
    }

    private static Transition update(Auth auth, V2AuthChange.UpdateUser update) {
        String name = update.name();
        Optional<V2User> existing = auth.user(name);
        if (existing.isEmpty()) {
            return rejected(auth, new AuthRejection.Missing("auth: User " + name + " does not exist."));
        }
        V2User old = existing.get();
        TreeSet<String> roles = new TreeSet<>(TextOrder.BY_UTF8_BYTES);
        roles.addAll(old.roles().texts());
        for (String role : update.grant()) {
            if (!roles.add(role)) {
                return rejected(auth, conflict("Granting duplicate role", role, name));
            }
        }
        for (String role : update.revoke()) {
            if (!roles.remove(role)) {
                return rejected(auth, conflict("Revoking ungranted role", role, name));
            }
        }
        V2PasswordHash password = update.password().orElse(old.password());
        V2User user = new V2User(name, password, TextList.of(List.copyOf(roles)));
        if (user.equals(old)) {
            return rejected(
                    auth,
                    new AuthRejection.Invalid(
                            "auth: User not updated. Use grant/revoke/password to update the" + " user."));
        }
        return written(auth, auth.with(user), new AuthOutcome.UserUpdated(user));
    }

    private static AuthRejection conflict(String what, String role, String user) {
        return new AuthRejection.Conflict("auth: " + what + " " + role + " for user " + user);
    }

    private static Transition deleteUser(Auth auth, String name) {
        if (auth.isEnabled() && name.equals(V2User.ROOT)) {
            return rejected(auth, new AuthRejection.Forbidden("auth: Cannot delete root user while auth is enabled."));
        }
        if (auth.user(name).isEmpty()) {
            return rejectedOnWrite(auth, new AuthRejection.Missing("auth: User " + name + " does not exist"));
        }
        return written(auth, auth.withoutUser(name), new AuthOutcome.Done());
    }

    private static Transition create(Auth auth, V2Role role) {
        if (role.isRoot()) {
            return rejected(auth, rootRoleRejection());
        }
        if (auth.role(role.name()).isPresent()) {
            return rejectedOnWrite(auth, new AuthRejection.Conflict("auth: Role " + role.name() + " already exists."));
        }
        return written(auth, auth.with(role), new AuthOutcome.RoleCreated(role));
    }

    private static Transition update(Auth auth, V2AuthChange.UpdateRole update) {
        String name = update.name();
        if (name.equals(V2Role.ROOT.name())) {
            return rejected(auth, rootRoleRejection());
        }
        Optional<V2Role> existing = auth.role(name);
        if (existing.isEmpty()) {
            return rejected(auth, new AuthRejection.Missing("auth: Role " + name + " does not exist."));
        }
        V2Permissions permissions = existing.get().permissions();
        if (update.grant().isPresent()) {
            V2Permissions.Changed granted = permissions.grant(update.grant().get());
            if (granted.rejection().isPresent()) {
                return rejected(auth, granted.rejection().get());
            }
            permissions = granted.permissions();
        }
        if (update.revoke().isPresent()) {
            permissions = permissions.revoke(update.revoke().get());
        }
        V2Role role = new V2Role(name, permissions);
        if (role.equals(existing.get())) {
            return rejected(
                    auth, new AuthRejection.Invalid("auth: Role not updated. Use grant/revoke to update the role."));
        }
        return written(auth, auth.with(role), new AuthOutcome.RoleUpdated(role));
    }

    private static Transition deleteRole(Auth auth, String name) {
        if (name.equals(V2Role.ROOT.name())) {
            return rejected(auth, rootRoleRejection());
        }
        if (auth.role(name).isEmpty()) {
            return rejectedOnWrite(auth, new AuthRejection.Missing("auth: Role " + name + " doesn't exist."));
        }
        return written(auth, auth.withoutRole(name), new AuthOutcome.Done());
    }

    private static AuthRejection rootRoleRejection() {
        return new AuthRejection.Forbidden("auth: Cannot modify role root: is root role.");
    }

    private static Transition enable(Auth auth) {
        if (auth.isEnabled()) {
            return rejected(auth, new AuthRejection.Conflict("auth: already enabled"));
        }
        if (auth.user(V2User.ROOT).isEmpty()) {
            return rejected(auth, new AuthRejection.Conflict("auth: No root user available, please create one"));
        }
        Auth enabled = auth.withPhase(Phase.ENABLED);
        return auth.role(V2Role.GUEST.name()).isPresent()
                ? written(auth, enabled, new AuthOutcome.Done())
                : new Transition(enabled.with(V2Role.GUEST), 2, new AuthOutcome.Done());
    }

    private static Transition disable(Auth auth) {
        return auth.isEnabled()
                ? written(auth, auth.withPhase(Phase.DISABLED), new AuthOutcome.Done())
                : rejected(auth, new AuthRejection.Conflict("auth: already disabled"));
    }

    private static Transition written(Auth auth, Auth next, AuthOutcome outcome) {
        return new Transition(initialized(next), initialWrites(auth) + 1, outcome);
    }

    private static Transition rejected(Auth auth, AuthRejection rejection) {
        return new Transition(auth, 0, new AuthOutcome.Rejected(rejection));
    }

    /**
     * Rejects a change, but still initializes the auth state. Use this for the errors that etcd detects only after it
     * has created its auth directories. As in etcd, the first auth change then advances the etcd index although it is
     * rejected.
     */
    private static Transition rejectedOnWrite(Auth auth, AuthRejection rejection) {
        return new Transition(initialized(auth), initialWrites(auth), new AuthOutcome.Rejected(rejection));
    }

    private static int initialWrites(Auth auth) {
        return auth.phase() == Phase.UNTOUCHED ? INITIAL_WRITES : 0;
    }

    private static Auth initialized(Auth auth) {
        return auth.phase() == Phase.UNTOUCHED ? auth.withPhase(Phase.DISABLED) : auth;
    }
}
