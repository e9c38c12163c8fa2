package io.e3fx.client.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Stored;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** An entry at its place in the key tree. Immutable. */
public record KeyRow(TreePath path, KeyEntry entry) implements KeyNode {

    public KeyRow {
        if (!path.bytes().equals(entry.key().bytes())) {
            throw new IllegalArgumentException(path + " is not a path of the key " + entry.key());
        }
    }

    /** A row for an entry without a lease. */
    public KeyRow(
            TreePath path,
            Optional<Bytes> value,
            Optional<Instant> expiration,
            Optional<Duration> ttl,
            long modRevision,
            long createRevision) {
        this(path, new KeyEntry(path.key(), value, expiration, ttl, modRevision, createRevision));
    }

    /**
     * Creates the row for an entry. Does not check whether a directory has the same name as the key, so the path never
     * gets the {@link TreePath#asOwnKey} mark that tells the two apart.
     */
    public static KeyRow of(KeyEntry entry, char separator) {
        return new KeyRow(TreePath.of(entry.key().bytes(), separator), entry);
    }

    @Override
    public Stored stored() {
        return entry;
    }

    @Override
    public KeyRow withPath(TreePath other) {
        return new KeyRow(other, entry.withKey(other.key()));
    }

    @Override
    public Optional<Bytes> value() {
        return entry.value();
    }

    @Override
    public Optional<Instant> expiration() {
        return entry.expiration();
    }

    @Override
    public Optional<Duration> ttl() {
        return entry.ttl();
    }

    @Override
    public long modRevision() {
        return entry.modRevision();
    }

    @Override
    public long createRevision() {
        return entry.createRevision();
    }

    @Override
    public long lease() {
        return entry.lease();
    }
}
