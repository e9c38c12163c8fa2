package io.e3fx.app.accounts;

import io.e3fx.launcher.client.Accounts;
import io.e3fx.launcher.client.Permission;
import io.e3fx.launcher.client.Role;
import io.e3fx.launcher.client.User;
import java.util.Optional;

/**
 * The selected user and permission, and the actions available for them. Immutable.
 *
 * @param accounts the users and roles as last read; empty before the first read
 * @param asking the user who is signed in
 */
record AccountSelection(
        Optional<Accounts> accounts,
        Optional<String> asking,
        boolean isReadOnly,
        Optional<User> user,
        Optional<Line> line) {

    /** The state before the first read. */
    static AccountSelection nothing(Optional<String> asking) {
        return new AccountSelection(Optional.empty(), asking, false, Optional.empty(), Optional.empty());
    }

    /**
     * A row of the roles table: one permission of a role.
     *
     * @param permission empty if the role has no permissions
     */
    record Line(Role role, Optional<Permission> permission) {}

    enum Action {
        ENABLE,
        DISABLE,
        SIGN_IN,
        ADD_USER,
        SET_PASSWORD,
        SET_ROLES,
        REMOVE_USER,
        ADD_ROLE,
        ALLOW,
        FORBID,
        REMOVE_ROLE;

        boolean isRemoval() {
            return this == REMOVE_USER || this == FORBID || this == REMOVE_ROLE;
        }

        /** The name of the user or role that this action applies to. */
        String about(AccountSelection chosen) {
            boolean isOfUser = this == SET_PASSWORD || this == SET_ROLES || this == REMOVE_USER;
            return isOfUser
                    ? chosen.user().map(User::name).orElse("")
                    : chosen.line().map(line -> line.role().name()).orElse("");
        }
    }

    /** A reason why an action is unavailable. */
    enum Obstacle {
        /** Users and roles have not been read yet. */
        UNREAD,
        /** The connection is read-only. */
        READ_ONLY,
        /** The action requires the root role. */
        NOT_ROOT,
        /** The action needs a selected user, role or permission. */
        NOTHING_CHOSEN,
        /** The root user cannot be changed while authentication is enabled. */
        ROOT_USER,
        /** The root role always has all permissions. */
        ROOT_ROLE,
        /** The signed-in user would be locked out. */
        ONESELF
    }

    /** Returns why the action is unavailable, or empty if it is available. */
    Optional<Obstacle> obstacle(Action action) {
        if (action == Action.SIGN_IN) {
            return Optional.empty();
        }
        if (accounts.isEmpty()) {
            return Optional.of(Obstacle.UNREAD);
        }
        if (accounts.get().scope() != Accounts.Scope.ALL) {
            return Optional.of(Obstacle.NOT_ROOT);
        }
        if (isReadOnly) {
            return Optional.of(Obstacle.READ_ONLY);
        }
        return switch (action) {
            case ENABLE, DISABLE, SIGN_IN, ADD_USER, ADD_ROLE -> Optional.empty();
            case SET_PASSWORD -> missing(user);
            case SET_ROLES, REMOVE_USER -> missing(user).or(this::ofUser);
            case ALLOW, REMOVE_ROLE -> missing(line).or(this::ofRole);
            case FORBID -> missing(line.flatMap(Line::permission)).or(this::ofRole);
        };
    }

    private static Optional<Obstacle> missing(Optional<?> chosen) {
        return chosen.isPresent() ? Optional.empty() : Optional.of(Obstacle.NOTHING_CHOSEN);
    }

    private Optional<Obstacle> ofUser() {
        if (accounts.filter(Accounts::isOn).isEmpty()) {
            return Optional.empty();
        }
        if (user.filter(one -> one.name().equals(Role.ROOT)).isPresent()) {
            return Optional.of(Obstacle.ROOT_USER);
        }
        return user.map(User::name).equals(asking) ? Optional.of(Obstacle.ONESELF) : Optional.empty();
    }

    private Optional<Obstacle> ofRole() {
        return line.filter(one -> one.role().name().equals(Role.ROOT)).map(_ -> Obstacle.ROOT_ROLE);
    }
}
