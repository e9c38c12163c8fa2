package io.e3fx.launcher.client;

import java.util.List;

/**
 * A role: what its users may do. Immutable.
 *
 * @param name its name; {@link #ROOT} allows everything, whatever its permissions
 * @param permissions at most one for the same keys
 */
public record Role(String name, List<Permission> permissions) {

    /** The role that allows everything, and the user who always has it while authentication is on. */
    public static final String ROOT = "root";

    public Role {
        permissions = List.copyOf(permissions);
    }
}
