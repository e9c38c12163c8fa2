package io.e3fx.node.v2;

import java.util.ArrayList;
import java.util.List;

/**
 * A v2 user. Immutable.
 *
 * @param name non-empty, without slashes
 * @param roles the names of roles, which need not exist; in request order until an update sorts them
 */
public record V2User(String name, V2PasswordHash password, TextList roles) {
    static final String ROOT = "root";

    /**
     * Validates the name.
     *
     * @throws IllegalArgumentException if it is not a valid path segment
     */
    public V2User {
        checkName(name);
    }

    static void checkName(String name) {
        if (name.isEmpty() || name.contains("/")) {
            throw new IllegalArgumentException("invalid name: '" + name + "'");
        }
    }

    public boolean hasRootRole() {
        return roles.contains(V2Role.ROOT.name());
    }

    /** Adds the root role if this is the root user, as etcd always does. */
    V2User withImplicitRootRole() {
        if (!name.equals(ROOT) || hasRootRole()) {
            return this;
        }
        List<String> more = new ArrayList<>(roles.texts());
        more.add(V2Role.ROOT.name());
        return new V2User(name, password, TextList.of(more));
    }
}
