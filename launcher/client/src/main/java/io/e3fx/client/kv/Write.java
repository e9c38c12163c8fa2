package io.e3fx.client.kv;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import java.util.OptionalLong;

/** One operation of a transaction, with its guard. Immutable. */
public sealed interface Write {
    TreePath key();

    /** The new value; empty if the operation has none. */
    default Bytes value() {
        return Bytes.EMPTY;
    }

    default Ttl ttl() {
        return Ttl.NONE;
    }

    default Guard guard() {
        return Guard.NONE;
    }

    /** Whether this write is safe to send twice, because the second request would be rejected or have no effect. */
    default boolean isGuarded() {
        return guard() instanceof Guard.Matches || guard().equals(Guard.ABSENT);
    }

    default boolean isDelete() {
        return this instanceof Delete || this instanceof DeletePrefix;
    }

    /** Creates or overwrites a key. */
    static Put put(TreePath key, Bytes value, Ttl ttl) {
        return new Put(key, value, ttl, Guard.NONE);
    }

    static Put create(TreePath key, Bytes value, Ttl ttl) {
        return new Put(key, value, ttl, Guard.ABSENT);
    }

    static Put update(TreePath key, Bytes value, Ttl ttl) {
        return new Put(key, value, ttl, Guard.PRESENT);
    }

    static Delete delete(TreePath key) {
        return new Delete(key, Guard.PRESENT);
    }

    record Put(TreePath key, Bytes value, Ttl ttl, Guard guard) implements Write {}

    /** Changes the TTL of an existing key and keeps its value. In v3, this is a put with {@code ignore_value}. */
    record SetTtl(TreePath key, Ttl.Seconds ttl, Guard guard) implements Write {}

    /** Creates a sequential key below {@code key}, named after the next revision. */
    record Append(TreePath key, Bytes value, Ttl ttl) implements Write {}

    record Delete(TreePath key, Guard guard) implements Write {}

    /**
     * Deletes a key and all keys with its {@linkplain TreePath#prefix prefix}.
     *
     * @param maxRevision nothing is deleted if any of the keys was written after this revision
     */
    record DeletePrefix(TreePath key, OptionalLong maxRevision) implements Write {
        public DeletePrefix(TreePath key) {
            this(key, OptionalLong.empty());
        }

        @Override
        public boolean isGuarded() {
            return maxRevision.isPresent();
        }
    }

    /**
     * An operation outside the v3 model, such as a v2 directory write. Only the adapter that defines the operation
     * accepts it.
     */
    non-sealed interface Extension extends Write {}
}
