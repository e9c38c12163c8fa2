package io.e3fx.app.keys;

import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.ReadResult;
import io.e3fx.app.session.Result;
import io.e3fx.app.session.WriteResult;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Write;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A replaceable source of keys for a tree. Thread-safe. */
final class TreeSource implements KeyAccess {

    private volatile KeyAccess keys;

    TreeSource(KeyAccess keys) {
        this.keys = keys;
    }

    void set(KeyAccess other) {
        keys = other;
    }

    @Override
    public ReadResult list(Key directory, Listing listing) {
        return keys.list(directory, listing);
    }

    @Override
    public ReadResult read(Key key) {
        return keys.read(key);
    }

    @Override
    public Result<List<KeyNode>> readAll(List<Key> wanted) throws InterruptedException {
        return keys.readAll(wanted);
    }

    @Override
    public Result<Optional<Instant>> leaseExpiration(long lease) throws InterruptedException {
        return keys.leaseExpiration(lease);
    }

    @Override
    public WriteResult write(Write write) {
        throw new UnsupportedOperationException("a tree only reads");
    }
}
