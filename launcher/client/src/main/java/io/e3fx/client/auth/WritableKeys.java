package io.e3fx.client.auth;

import io.e3fx.client.tree.TreePath;

/** The keys that the user's roles allowed writing when the roles were read. Immutable; sends no requests. */
public interface WritableKeys {

    /** Allows all keys. Also used when the permissions are unknown. */
    WritableKeys ALL = new WritableKeys() {
        @Override
        public boolean contains(TreePath key) {
            return true;
        }

        @Override
        public boolean containsAnyIn(TreePath directory) {
            return true;
        }
    };

    /** Whether this key may be written. */
    boolean contains(TreePath key);

    /** Whether any key below this directory may be written, existing or not. */
    boolean containsAnyIn(TreePath directory);
}
