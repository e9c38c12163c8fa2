package io.e3fx.app.keys.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.KeyAccess;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Listing;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A replaceable source of keys for a tree. Thread-safe. */
final class TreeSource {
    private volatile KeyAccess keys;
    private volatile Consumer<EtcdException> failed = _ -> {};

    TreeSource(KeyAccess keys) {
        this.keys = keys;
    }

    void set(KeyAccess other) {
        keys = other;
    }

    void onFailure(Consumer<EtcdException> listener) {
        failed = listener;
    }

    KeyAccess.Lookup list(Key directory, Listing listing) throws EtcdException, InterruptedException {
        return observed(() -> keys.list(directory, listing));
    }

    List<KeyEntry> readAll(List<Key> wanted) throws EtcdException, InterruptedException {
        return observed(() -> keys.readAll(wanted));
    }

    Optional<Instant> leaseExpiration(long lease) throws EtcdException, InterruptedException {
        return keys.leaseExpiration(lease);
    }

    private <T> T observed(Retries.Call<T> read) throws EtcdException, InterruptedException {
        try {
            return read.call();
        } catch (EtcdException failure) {
            failed.accept(failure);
            throw failure;
        }
    }
}
