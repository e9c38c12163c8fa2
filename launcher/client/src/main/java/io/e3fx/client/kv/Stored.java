package io.e3fx.client.kv;

import io.e3fx.client.Key;

/**
 * What is stored under a key: a {@link KeyEntry} or a directory. Code that treats keys as a flat map does not inspect a
 * directory; it only passes it to the v2 packages.
 */
public interface Stored extends Versioned {

    Key key();
}
