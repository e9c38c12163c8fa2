package io.e3fx.node.v3;

import java.util.Optional;
import org.pcollections.TreePSet;

/**
 * A v3 user. Immutable.
 *
 * @param name non-empty
 * @param password empty for a user that authenticates only by certificate
 */
public record V3User(String name, Optional<V3PasswordHash> password, TreePSet<String> roles) {
    /** The user that must exist before auth can be enabled. */
    static final String ROOT = "root";

    public boolean hasRootRole() {
        return roles.contains(V3Role.ROOT);
    }

    /** Returns a copy with the new password. Has no effect on a user created without a password. */
    V3User withPassword(V3PasswordHash next) {
        return new V3User(name, password.map(_ -> next), roles);
    }

    V3User withRoles(TreePSet<String> next) {
        return new V3User(name, password, next);
    }
}
