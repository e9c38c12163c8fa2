package io.e3fx.launcher.client;

import java.util.Optional;
import java.util.OptionalLong;

/** One request that changes keys: everything that the v2 API can do to them. Immutable. */
public sealed interface Write {

    /** The key that it is sent to. */
    Key key();

    /** What the key shall hold; nothing where the request has no value. */
    default Bytes value() {
        return Bytes.EMPTY;
    }

    /** The TTL or lease that it sets; none where the request has no TTL. */
    default Ttl ttl() {
        return Ttl.NONE;
    }

    /** Whether sending it twice is safe: the second request is rejected, or changes nothing more. */
    default boolean isGuarded() {
        return switch (this) {
            case Create _, CreateDirectory _, Swap _, DeleteIf _, DeleteDirectory _, UpdateDirectory _ -> true;
            case Refresh refresh -> refresh.condition().isPresent();
            case DeleteTree tree -> tree.maxRevision().isPresent();
            case Set _, Update _, CreateInOrder _, SetDirectory _, Delete _ -> false;
        };
    }

    /** Makes or replaces a key, whatever was there; not a directory. */
    record Set(Key key, Bytes value, Ttl ttl) implements Write {}

    /** Makes a key that must not exist yet. */
    record Create(Key key, Bytes value, Ttl ttl) implements Write {}

    /** Changes a key that must exist. */
    record Update(Key key, Bytes value, Ttl ttl) implements Write {}

    /** Changes a key for which the condition holds; without a time to live it becomes permanent. */
    record Swap(Key key, Bytes value, Ttl ttl, Condition condition) implements Write {}

    /**
     * Makes a key in a directory, whose name is the cluster's next index.
     *
     * @param key the directory
     */
    record CreateInOrder(Key key, Bytes value, Ttl ttl) implements Write {}

    /**
     * Gives a key or directory a new time and leaves its value; watchers hear nothing.
     *
     * @param condition what must hold; directories take none
     */
    record Refresh(Key key, Ttl.Seconds ttl, Optional<Condition> condition) implements Write {}

    /** Makes a directory that must not exist yet. */
    record CreateDirectory(Key key, Ttl ttl) implements Write {}

    /** Makes a directory, also in the place of a key. */
    record SetDirectory(Key key, Ttl ttl) implements Write {}

    /** Gives a directory a time to live, or takes it away. */
    record UpdateDirectory(Key key, Ttl ttl) implements Write {}

    /** Removes a key, whatever it is now. */
    record Delete(Key key) implements Write {}

    /** Removes a key for which the condition holds. */
    record DeleteIf(Key key, Condition condition) implements Write {}

    /** Removes a directory that has nothing in it, hidden or not. */
    record DeleteDirectory(Key key) implements Write {}

    /**
     * Removes a directory with all below it, hidden or not.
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
