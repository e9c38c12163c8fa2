package io.e3fx.launcher.client;

import java.util.List;
import java.util.Optional;

/**
 * The users and roles of a cluster, as far as the asking user may know them. Immutable.
 *
 * @param isOn whether authentication is on: otherwise everybody may do everything
 * @param scope which of them the asking user may know
 * @param users in the order of their names
 * @param roles likewise
 */
public record Accounts(boolean isOn, Scope scope, List<User> users, List<Role> roles) {

    /** The part of the accounts that the asking user may know. */
    public enum Scope {
        /** All users and roles. */
        ALL,
        /** The user itself and its roles. */
        OWN,
        /** Nothing. */
        NONE
    }

    /** Nothing was read yet. */
    public static final Accounts UNKNOWN = new Accounts(false, Scope.NONE, List.of(), List.of());

    public Accounts {
        users = List.copyOf(users);
        roles = List.copyOf(roles);
    }

    /** The user of that name. */
    public Optional<User> user(String name) {
        return users.stream().filter(user -> user.name().equals(name)).findFirst();
    }

    /** The role of that name. */
    public Optional<Role> role(String name) {
        return roles.stream().filter(role -> role.name().equals(name)).findFirst();
    }
}
