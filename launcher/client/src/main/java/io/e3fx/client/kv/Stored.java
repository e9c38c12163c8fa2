package io.e3fx.client.kv;

import io.e3fx.client.Key;

/** What a key holds: a {@link KeyEntry}, or a directory, which flat code only passes on to the v2 packages. */
public interface Stored extends Versioned {

    Key key();
}
