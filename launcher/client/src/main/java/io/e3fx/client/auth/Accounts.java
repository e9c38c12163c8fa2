package io.e3fx.client.auth;

import java.util.List;
import java.util.Optional;

/**
 * The users and roles that are visible to the current user. Immutable.
 *
 * @param isEnabled whether authentication is enabled; if not, access is unrestricted
 * @param users sorted by name
 * @param roles sorted by name
 * @param requiresV3Root whether the v2 keys require a v3 root user, because only v3 has auth enabled
 */
public record Accounts(boolean isEnabled, Scope scope, List<User> users, List<Role> roles, boolean requiresV3Root) {

    /** The accounts that the current user may see. */
    public enum Scope {
        /** All users and roles. */
        ALL,
        /** Only the current user and that user's roles. */
        OWN,
        NONE
    }

    /** The placeholder that is used until the accounts have been read. */
    public static final Accounts UNKNOWN = new Accounts(false, Scope.NONE, List.of(), List.of());

    public Accounts {
        users = List.copyOf(users);
        roles = List.copyOf(roles);
    }

    public Accounts(boolean isEnabled, Scope scope, List<User> users, List<Role> roles) {
        this(isEnabled, scope, users, roles, false);
    }

    public Optional<User> user(String name) {
        return users.stream().filter(user -> user.name().equals(name)).findFirst();
    }

    public Optional<Role> role(String name) {
        return roles.stream().filter(role -> role.name().equals(name)).findFirst();
    }
}
