package io.e3fx.node.v2;

/**
 * A v2 role. Immutable.
 *
 * @param name non-empty, without slashes
 */
public record V2Role(String name, V2Permissions permissions) {
    /** The built-in role with full access, which cannot be modified. */
    public static final V2Role ROOT = new V2Role("root", V2Permissions.ALL);

    /** The default role for anonymous callers, created when auth is enabled unless it already exists. */
    public static final V2Role GUEST = new V2Role("guest", V2Permissions.ALL);

    /**
     * Validates the name.
     *
     * @throws IllegalArgumentException if it is not a valid path segment
     */
    public V2Role {
        V2User.checkName(name);
    }

    boolean isRoot() {
        return name.equals(ROOT.name);
    }

    /**
     * Whether this role allows the access. The root role is a special case, because it must allow everything and its
     * key patterns do not match the empty path.
     */
    boolean allows(AccessRequest access) {
        return isRoot() || permissions.allow(access);
    }
}
