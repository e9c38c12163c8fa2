package io.e3fx.app.keys.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyAccess;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Listing;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A replaceable source of keys for a tree. Thread-safe. */
final class TreeSource {
    private volatile KeyAccess keys;

    TreeSource(KeyAccess keys) {
        this.keys = keys;
    }

    void set(KeyAccess other) {
        keys = other;
    }

    KeyAccess.Lookup list(Key directory, Listing listing) throws EtcdException, InterruptedException {
        return keys.list(directory, listing);
    }

    List<KeyEntry> readAll(List<Key> wanted) throws EtcdException, InterruptedException {
        return keys.readAll(wanted);
    }

    Optional<Instant> leaseExpiration(long lease) throws EtcdException, InterruptedException {
        return keys.leaseExpiration(lease);
    }
}
