package io.e3fx.client.auth;

import io.e3fx.client.Key;

/** The keys for which the user's roles granted write permission when they were read. Immutable; sends no request. */
public interface WritableKeys {

    /** All keys; also stands for permissions that are not known. */
    WritableKeys ALL = new WritableKeys() {
        @Override
        public boolean contains(Key key) {
            return true;
        }

        @Override
        public boolean containsAnyIn(Key directory) {
            return true;
        }
    };

    /** Whether this key may be written. */
    boolean contains(Key key);

    /** Whether any key below this directory may be written, existing or not. */
    boolean containsAnyIn(Key directory);
}
