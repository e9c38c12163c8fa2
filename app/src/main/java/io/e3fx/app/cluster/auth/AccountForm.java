package io.e3fx.app.cluster.auth;

import io.e3fx.app.cluster.auth.AccountSelection.Action;
import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Permission.Keys;
import io.e3fx.client.auth.Role;
import io.e3fx.client.auth.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The input of an account dialog. Fields that the action does not use are ignored. Immutable; {@code toString} omits
 * the password.
 *
 * @param name the new user or role, or the user who signs in
 * @param confirmation the password confirmation
 * @param roles the roles that the user should have
 * @param permission the permission to grant; empty if no keys were entered
 * @param replaces whether the permission replaces the role's permission for the same keys, instead of adding to it
 */
record AccountForm(
        String name,
        String password,
        String confirmation,
        Set<String> roles,
        Optional<Permission> permission,
        boolean replaces) {

    /** A reason why the input is invalid. */
    enum Violation {
        NAME,
        TAKEN,
        PASSWORD,
        DIFFERENT,
        KEYS,
        ORDER
    }

    AccountForm {
        roles = Set.copyOf(roles);
    }

    /** Returns a grant of what its preview shows. A failed attempt may have revoked the access that it adds to. */
    AccountForm asPreviewed(Role shown) {
        Permission granted = new Grant(shown, permission.orElseThrow(), replaces).granted();
        return new AccountForm(name, password, confirmation, roles, Optional.of(granted), replaces);
    }

    /** Returns the first validation error, if any. */
    Optional<Violation> validate(Action action, Accounts accounts) {
        return switch (action) {
            case ENABLE, SET_PASSWORD -> validatePassword();
            case SIGN_IN -> validateName().or(this::validatePasswordPresent);
            case ADD_USER ->
                validateName().or(() -> validateUnique(accounts.user(name))).or(this::validatePassword);
            case ADD_ROLE ->
                validateName().or(() -> validateUnique(accounts.role(name))).or(this::validateKeys);
            case GRANT -> permission.isEmpty() ? Optional.of(Violation.KEYS) : validateKeys();
            case DISABLE, SET_ROLES, REMOVE_USER, REVOKE, REMOVE_ROLE -> Optional.empty();
        };
    }

    /** Validates the name. Rejects colons, which delimit credentials, and slashes, which delimit v2 API paths. */
    private Optional<Violation> validateName() {
        return name.matches("[^:/]+") ? Optional.empty() : Optional.of(Violation.NAME);
    }

    private static Optional<Violation> validateUnique(Optional<?> existing) {
        return existing.map(_ -> Violation.TAKEN);
    }

    private Optional<Violation> validatePasswordPresent() {
        return Credentials.isMissing(password) ? Optional.of(Violation.PASSWORD) : Optional.empty();
    }

    private Optional<Violation> validatePassword() {
        return validatePasswordPresent()
                .or(() -> password.equals(confirmation) ? Optional.empty() : Optional.of(Violation.DIFFERENT));
    }

    private Optional<Violation> validateKeys() {
        return permission.flatMap(entered -> switch (entered.keys()) {
            case Keys.Range(Bytes first, Bytes end)
            when !end.isEmpty() && first.compareTo(end) >= 0 -> Optional.of(Violation.ORDER);
            case Keys.Key _, Keys.Prefix _, Keys.Range _ -> Optional.empty();
        });
    }

    /** Returns the changes to apply, in order. The input must be valid, and the action's target must be selected. */
    List<AccountChange> changes(Action action, AccountSelection selection) {
        String target = action.targetName(selection);
        return switch (action) {
            case ENABLE -> enableAuthChanges(selection.accounts().orElseThrow(), password);
            case DISABLE -> List.of(new AccountChange.Disable());
            case SIGN_IN -> List.of();
            case ADD_USER -> {
                List<AccountChange> changes = new ArrayList<>();
                changes.add(new AccountChange.AddUser(credentials()));
                changes.addAll(roleChanges(new User(name, List.of())));
                if (permission.isPresent()) {
                    String own = ownRole(name, selection);
                    changes.add(new AccountChange.AddRole(own));
                    changes.add(new AccountChange.GrantPermission(own, permission.get()));
                    changes.add(new AccountChange.GrantRole(name, own));
                }
                yield changes;
            }
            case SET_PASSWORD -> List.of(new AccountChange.SetPassword(new Credentials(target, password)));
            case SET_ROLES -> roleChanges(selection.user().orElseThrow());
            case REMOVE_USER -> List.of(new AccountChange.RemoveUser(target));
            case ADD_ROLE ->
                permission.isEmpty()
                        ? List.of(new AccountChange.AddRole(name))
                        : List.of(
                                new AccountChange.AddRole(name),
                                new AccountChange.GrantPermission(name, permission.get()));
            case GRANT -> new Grant(selection.role(), permission.orElseThrow(), replaces).changes();
            case REVOKE ->
                List.of(new AccountChange.RevokePermission(
                        target,
                        selection
                                .line()
                                .flatMap(AccountSelection.Line::permission)
                                .orElseThrow()));
            case REMOVE_ROLE -> List.of(new AccountChange.RemoveRole(target));
        };
    }

    /**
     * Returns an unused name for a new user's own role, which grants access to the user's prefix. An existing role is
     * not reused, because its other users would gain that access too.
     */
    static String ownRole(String user, AccountSelection selection) {
        String role = user + "-role";
        for (int number = 2;
                selection.accountsOrUnknown().role(role).isPresent()
                        || !selection.usersOf(role).isEmpty();
                number++) {
            role = user + "-role-" + number;
        }
        return role;
    }

    Credentials credentials() {
        return new Credentials(name, password);
    }

    private List<AccountChange> roleChanges(User user) {
        List<AccountChange> changes = new ArrayList<>();
        for (String role : user.roles()) {
            if (!roles.contains(role)) {
                changes.add(new AccountChange.RevokeRole(user.name(), role));
            }
        }
        for (String role : roles.stream().sorted().toList()) {
            if (!user.roles().contains(role)) {
                changes.add(new AccountChange.GrantRole(user.name(), role));
            }
        }
        return changes;
    }

    /**
     * Returns the changes that enable authentication. They first ensure that the root user exists, has the root role
     * and has the given password. An existing root is deleted and added again: if it was added with
     * {@code --no-password}, etcd would ignore a new password, and reveals that only once authentication is enabled.
     */
    static List<AccountChange> enableAuthChanges(Accounts accounts, String password) {
        Credentials root = new Credentials(Role.ROOT, password);
        Optional<User> user = accounts.user(Role.ROOT);
        List<AccountChange> changes = new ArrayList<>();
        if (user.isPresent()) {
            // If etcd rejects the password, such as one of over 72 bytes, it must do so while root still exists.
            changes.add(new AccountChange.SetPassword(root));
            changes.add(new AccountChange.RemoveUser(Role.ROOT));
        }
        changes.add(new AccountChange.AddUser(root));
        if (accounts.role(Role.ROOT).isEmpty()) {
            changes.add(new AccountChange.AddRole(Role.ROOT));
        }
        changes.add(new AccountChange.GrantRole(Role.ROOT, Role.ROOT));
        for (String role : user.map(User::roles).orElse(List.of())) {
            if (!role.equals(Role.ROOT)) {
                changes.add(new AccountChange.GrantRole(Role.ROOT, role));
            }
        }
        changes.add(new AccountChange.Enable());
        return changes;
    }

    @Override
    public String toString() {
        return "AccountForm[" + name + ", " + roles + ", " + permission + "]";
    }
}
