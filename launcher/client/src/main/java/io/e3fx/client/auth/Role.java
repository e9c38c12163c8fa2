package io.e3fx.client.auth;

import java.util.List;

/**
 * A role and its permissions. Immutable.
 *
 * @param name the role's name. The role named {@link #ROOT} allows everything, regardless of its permissions.
 * @param permissions at most one per set of keys
 */
public record Role(String name, List<Permission> permissions) {

    /**
     * The name of the root user and of the root role. While authentication is enabled, the root user must have the root
     * role.
     */
    public static final String ROOT = "root";

    public Role {
        permissions = List.copyOf(permissions);
    }
}
