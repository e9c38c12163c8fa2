package io.e3fx.launcher.client;

import java.util.Optional;
import java.util.OptionalLong;

/** A request that changes keys. Covers all write operations of the v2 API. Immutable. */
public sealed interface Write {

    Key key();

    /** Returns the value to write; empty if the request has none. */
    default Bytes value() {
        return Bytes.EMPTY;
    }

    /** Returns the TTL or lease to set, which defaults to no expiry. */
    default Ttl ttl() {
        return Ttl.NONE;
    }

    /** Whether the write can safely be sent twice, because the second request is rejected or has no further effect. */
    default boolean isGuarded() {
        return switch (this) {
            case Create _, CreateDirectory _, Swap _, DeleteIf _, DeleteDirectory _, UpdateDirectory _ -> true;
            case Refresh refresh -> refresh.condition().isPresent();
            case DeleteTree tree -> tree.maxRevision().isPresent();
            case Set _, Update _, CreateInOrder _, SetDirectory _, Delete _ -> false;
        };
    }

    /** Creates or replaces a key unconditionally. Cannot replace a directory. */
    record Set(Key key, Bytes value, Ttl ttl) implements Write {}

    /** Creates a key that must not exist yet. */
    record Create(Key key, Bytes value, Ttl ttl) implements Write {}

    /** Changes a key that must exist. */
    record Update(Key key, Bytes value, Ttl ttl) implements Write {}

    /** Updates a key if the condition holds. Without a TTL, the key becomes permanent. */
    record Swap(Key key, Bytes value, Ttl ttl, Condition condition) implements Write {}

    /**
     * Creates a key in a directory, named after the cluster's next index.
     *
     * @param key the directory
     */
    record CreateInOrder(Key key, Bytes value, Ttl ttl) implements Write {}

    /**
     * Sets a new TTL without changing the value or notifying watchers.
     *
     * @param condition not supported for directories
     */
    record Refresh(Key key, Ttl.Seconds ttl, Optional<Condition> condition) implements Write {}

    /** Creates a directory that must not exist yet. */
    record CreateDirectory(Key key, Ttl ttl) implements Write {}

    /** Creates a directory, replacing any key with that name. */
    record SetDirectory(Key key, Ttl ttl) implements Write {}

    /** Sets or removes the TTL of a directory. */
    record UpdateDirectory(Key key, Ttl ttl) implements Write {}

    /** Deletes a key unconditionally. */
    record Delete(Key key) implements Write {}

    /** Deletes a key if the condition holds. */
    record DeleteIf(Key key, Condition condition) implements Write {}

    /** Deletes an empty directory. Hidden keys count as content. */
    record DeleteDirectory(Key key) implements Write {}

    /**
     * Deletes a directory recursively, including hidden keys.
     *
     * @param maxRevision v3 only: nothing is deleted if any of the keys was created or modified after this revision
     */
    record DeleteTree(Key key, OptionalLong maxRevision) implements Write {

        /** Deletes whatever the directory contains. */
        public DeleteTree(Key key) {
            this(key, OptionalLong.empty());
        }
    }
}
