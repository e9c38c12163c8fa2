package io.e3fx.node.v3;

import java.util.Optional;
import org.pcollections.TreePSet;

/**
 * A user. Immutable.
 *
 * @param name not empty
 * @param password empty for a user that only a certificate can name
 * @param roles names of roles
 */
public record V3User(String name, Optional<V3PasswordHash> password, TreePSet<String> roles) {
    /** The user that authentication needs to be enabled. */
    static final String ROOT = "root";

    public boolean isRoot() {
        return roles.contains(V3Role.ROOT);
    }

    /** A user without a password stays without one. */
    V3User withPassword(V3PasswordHash next) {
        return new V3User(name, password.map(_ -> next), roles);
    }

    V3User withRoles(TreePSet<String> next) {
        return new V3User(name, password, next);
    }
}
