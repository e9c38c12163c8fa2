package io.e3fx.client.kv;

import io.e3fx.client.Key;

/**
 * What is stored under a key: a {@link KeyEntry} or a directory. Code that knows only flat keys treats a directory as
 * an opaque value, which it passes on to the v2 packages.
 */
public interface Stored extends Versioned {

    Key key();

    /** The number of writes to a v3 key since its creation; 0 if unknown. */
    default long version() {
        return 0;
    }
}
