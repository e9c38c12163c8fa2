package io.e3fx.app.cluster.auth;

import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Role;
import io.e3fx.client.auth.User;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The selected user and permission, and the actions available for them. Immutable.
 *
 * @param accounts the users and roles as last read; empty before the first read
 * @param currentUser the user who is signed in
 */
record AccountSelection(
        Optional<Accounts> accounts,
        Optional<String> currentUser,
        boolean isReadOnly,
        Optional<User> user,
        Optional<Line> line) {

    /** The state before the first read. */
    static AccountSelection initial(Optional<String> currentUser) {
        return new AccountSelection(Optional.empty(), currentUser, false, Optional.empty(), Optional.empty());
    }

    /**
     * A row of the permissions table: one permission of a role.
     *
     * @param permission empty if the role has no permissions
     */
    record Line(Role role, Optional<Permission> permission) {

        /** Returns the role's rows. The root role gets a single row, because it always has full access. */
        static Stream<Line> of(Role role) {
            return role.permissions().isEmpty() || role.name().equals(Role.ROOT)
                    ? Stream.of(new Line(role, Optional.empty()))
                    : role.permissions().stream().map(one -> new Line(role, Optional.of(one)));
        }

        boolean isRoot() {
            return role.name().equals(Role.ROOT);
        }
    }

    Accounts accountsOrUnknown() {
        return accounts.orElse(Accounts.UNKNOWN);
    }

    AccountSelection withAccounts(Accounts current) {
        return new AccountSelection(Optional.of(current), currentUser, isReadOnly, user, line);
    }

    /** Returns the selected role as {@link #accounts} has it. A role must be selected. */
    Role role() {
        Role selected = line.orElseThrow().role();
        return accountsOrUnknown().role(selected.name()).orElse(selected);
    }

    List<String> usersOf(String role) {
        return accountsOrUnknown().users().stream()
                .filter(one -> one.roles().contains(role))
                .map(User::name)
                .toList();
    }

    enum Action {
        ENABLE(ChangeKind.ENABLE_AUTH),
        DISABLE(ChangeKind.DISABLE_AUTH),
        SIGN_IN(ChangeKind.OTHER),
        ADD_USER(ChangeKind.ADD_USER),
        SET_PASSWORD(ChangeKind.SET_PASSWORD),
        SET_ROLES(ChangeKind.SET_ROLES),
        REMOVE_USER(ChangeKind.REMOVE_USER),
        ADD_ROLE(ChangeKind.ADD_ROLE),
        GRANT(ChangeKind.GRANT_PERMISSION),
        REVOKE(ChangeKind.REVOKE_PERMISSION),
        REMOVE_ROLE(ChangeKind.REMOVE_ROLE);

        final ChangeKind kind;

        Action(ChangeKind kind) {
            this.kind = kind;
        }

        boolean isRemoval() {
            return this == REMOVE_USER || this == REVOKE || this == REMOVE_ROLE;
        }

        /** Whether the action's dialog asks for root's password, given the name that is entered there. */
        boolean takesRootPassword(AccountSelection selection, String enteredName) {
            if (this == SIGN_IN) {
                return enteredName.equals(Role.ROOT);
            }
            return this == ENABLE
                    || (this == SET_PASSWORD && targetName(selection).equals(Role.ROOT));
        }

        /** The name of the user or role that this action applies to. */
        String targetName(AccountSelection selection) {
            return switch (this) {
                case ENABLE, DISABLE, SIGN_IN, ADD_USER, ADD_ROLE -> "";
                case SET_PASSWORD, SET_ROLES, REMOVE_USER ->
                    selection.user().map(User::name).orElse("");
                case GRANT, REVOKE, REMOVE_ROLE ->
                    selection.line().map(line -> line.role().name()).orElse("");
            };
        }
    }

    /** A reason why an action is unavailable. */
    enum DisabledReason {
        /** Users and roles have not been read yet. */
        UNREAD,
        READ_ONLY,
        /** The action requires the root role. */
        NOT_ROOT,
        /** The action needs a selected user, role or permission. */
        NO_SELECTION,
        /** While authentication is enabled, the root user cannot be removed and its roles cannot be changed. */
        ROOT_USER,
        /** The root role cannot be changed or removed; it always has all permissions. */
        ROOT_ROLE,
        /** The action would lock out the signed-in user. */
        CURRENT_USER
    }

    /** Returns why the action is unavailable, or empty if it is available. */
    Optional<DisabledReason> disabledReason(Action action) {
        if (action == Action.SIGN_IN) {
            return Optional.empty();
        }
        if (accounts.isEmpty()) {
            return Optional.of(DisabledReason.UNREAD);
        }
        if (accounts.get().scope() != Accounts.Scope.ALL) {
            return Optional.of(DisabledReason.NOT_ROOT);
        }
        if (isReadOnly) {
            return Optional.of(DisabledReason.READ_ONLY);
        }
        return switch (action) {
            case ENABLE, DISABLE, SIGN_IN, ADD_USER, ADD_ROLE -> Optional.empty();
            case SET_PASSWORD -> missing(user);
            case SET_ROLES, REMOVE_USER -> missing(user).or(this::userObstacle);
            case GRANT, REMOVE_ROLE -> missing(line).or(this::roleObstacle);
            case REVOKE -> missing(line.flatMap(Line::permission)).or(this::roleObstacle);
        };
    }

    private static Optional<DisabledReason> missing(Optional<?> selection) {
        return selection.isPresent() ? Optional.empty() : Optional.of(DisabledReason.NO_SELECTION);
    }

    private Optional<DisabledReason> userObstacle() {
        if (accounts.filter(Accounts::isEnabled).isEmpty()) {
            return Optional.empty();
        }
        if (user.filter(one -> one.name().equals(Role.ROOT)).isPresent()) {
            return Optional.of(DisabledReason.ROOT_USER);
        }
        return user.map(User::name).equals(currentUser) ? Optional.of(DisabledReason.CURRENT_USER) : Optional.empty();
    }

    private Optional<DisabledReason> roleObstacle() {
        return line.filter(Line::isRoot).map(_ -> DisabledReason.ROOT_ROLE);
    }
}
