package io.e3fx.node.v2;

import java.util.ArrayList;
import java.util.List;

/**
 * A user. Immutable.
 *
 * @param name not empty, without a slash
 * @param password hashed
 * @param roles names of roles, which need not exist; as they were sent until an update sorts them
 */
public record V2User(String name, V2PasswordHash password, TextList roles) {
    static final String ROOT = "root";

    /**
     * Checks the name.
     *
     * @throws IllegalArgumentException when it can't be part of a path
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

    /** This user with the role root if it is the user root, as etcd always gives it. */
    V2User withRootsRole() {
        if (!name.equals(ROOT) || hasRootRole()) {
            return this;
        }
        List<String> more = new ArrayList<>(roles.texts());
        more.add(V2Role.ROOT.name());
        return new V2User(name, password, TextList.of(more));
    }
}
