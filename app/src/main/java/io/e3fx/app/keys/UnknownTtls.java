package io.e3fx.app.keys;

import io.e3fx.launcher.client.Key;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Leased keys whose TTL is yet to be read, because a v3 watch reports only the lease ID. They are read at a fixed rate,
 * however fast they change. Confined to the FX thread.
 */
public final class UnknownTtls {

    static final int MAX_READS_PER_TICK = 3;

    /** Beyond this, the oldest keys stay without a TTL until they are selected or refreshed. */
    private static final int MAX_KEYS = 1000;

    private final SequencedSet<Key> keys = new LinkedHashSet<>();

    /** Queues a key. */
    public void add(Key key) {
        if (keys.add(key) && keys.size() > MAX_KEYS) {
            keys.removeFirst();
        }
    }

    /** Drops a key that no longer needs to be read. */
    public void remove(Key key) {
        keys.remove(key);
    }

    /** Passes on the next few keys; to be called about once a second. */
    public void tick(Consumer<Key> read) {
        for (int i = 0; i < MAX_READS_PER_TICK && !keys.isEmpty(); i++) {
            read.accept(keys.removeFirst());
        }
    }
}
