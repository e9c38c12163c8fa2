package io.e3fx.node.v3;

import org.pcollections.TreePMap;

/**
 * A v3 role. Immutable.
 *
 * @param permissions keyed by the exact ranges that were granted
 */
public record V3Role(String name, TreePMap<KeyRange, V3Permission.Type> permissions) {
    /** The role with full access, whether or not it has been created. */
    public static final String ROOT = "root";

    V3Role with(V3Permission permission) {
        return new V3Role(name, permissions.plus(permission.keys(), permission.type()));
    }

    V3Role without(KeyRange keys) {
        return new V3Role(name, permissions.minus(keys));
    }
}
