package io.e3fx.app.accounts;

import io.e3fx.launcher.client.Accounts;
import io.e3fx.launcher.client.Permission;
import io.e3fx.launcher.client.Role;
import io.e3fx.launcher.client.User;
import java.util.Optional;

/**
 * What is looked at, and what can be done with it. Immutable.
 *
 * @param accounts users and roles as they were read last; absent before that
 * @param asking who is signed in
 * @param isReadOnly whether the connection changes nothing
 */
record AccountSelection(
        Optional<Accounts> accounts,
        Optional<String> asking,
        boolean isReadOnly,
        Optional<User> user,
        Optional<Line> line) {

    /** Nothing was read yet. */
    static AccountSelection nothing(Optional<String> asking) {
        return new AccountSelection(Optional.empty(), asking, false, Optional.empty(), Optional.empty());
    }

    /**
     * What a role allows with some keys.
     *
     * @param permission absent when it allows nothing
     */
    record Line(Role role, Optional<Permission> permission) {}

    /** What can be done. */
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

        /** Whether something is lost by it. */
        boolean isRemoval() {
            return this == REMOVE_USER || this == FORBID || this == REMOVE_ROLE;
        }

        /** The name of the user or role that it is done with. */
        String about(AccountSelection chosen) {
            boolean isOfUser = this == SET_PASSWORD || this == SET_ROLES || this == REMOVE_USER;
            return isOfUser
                    ? chosen.user().map(User::name).orElse("")
                    : chosen.line().map(line -> line.role().name()).orElse("");
        }
    }

    /** What is in the way. */
    enum Obstacle {
        /** It is not known yet who there is. */
        UNREAD,
        /** The connection changes nothing. */
        READ_ONLY,
        /** Only users with the role root may. */
        NOT_ROOT,
        /** No user, role or permission is chosen that it could be done with. */
        NOTHING_CHOSEN,
        /** The user root has to stay as it is while authentication is on. */
        ROOT_USER,
        /** The role root allows everything, always. */
        ROOT_ROLE,
        /** Who is signed in would lock itself out. */
        ONESELF
    }

    /** Why this can't be done now; absent when it can. */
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
