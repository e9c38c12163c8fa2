package io.e3fx.keyspace.run;

import io.e3fx.client.Key;

/**
 * Adds up the keys in the directories of a delete. To check the guard of a directory, etcd loads all its values, and it
 * applies no other write meanwhile. Thread-safe.
 */
public final class DeleteLoad {
    private static final int MAX_KEYS = 10_000;
    private static final long MAX_BYTES = 32 << 20;

    private long keyCount;
    private long bytes;

    public synchronized void addKey(Key key) {
        keyCount++;
        bytes += key.bytes().size();
    }

    public synchronized void addValue(long valueBytes) {
        bytes += valueBytes;
    }

    /** Whether the delete runs in batches, unless the user asks for one transaction. */
    public synchronized boolean isLarge() {
        return keyCount > MAX_KEYS || bytes > MAX_BYTES;
    }
}
