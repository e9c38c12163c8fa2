package io.e3fx.client.auth;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;

/**
 * The keys that the user may write, according to the roles at the time they were read. Immutable; sends no requests.
 */
public interface WritableKeys {

    /** Allows all keys. Also used when the permissions are unknown. */
    WritableKeys ALL = new WritableKeys() {
        @Override
        public boolean contains(Key key) {
            return true;
        }

        @Override
        public boolean containsAnyWithPrefix(Bytes prefix) {
            return true;
        }
    };

    /** Whether this key may be written. */
    boolean contains(Key key);

    /** Whether any key with this prefix may be written, existing or not. */
    boolean containsAnyWithPrefix(Bytes prefix);
}
