package io.e3fx.client.v2;

import io.e3fx.client.Key;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.DirectoryNode;

/** A write of a v2 directory. */
public sealed interface DirectoryWrite extends Write.Extension {
    /** Whether the write tried to create a directory that already exists. */
    static boolean alreadyExists(Write write, WriteOutcome outcome) {
        return write instanceof Create
                && outcome instanceof WriteOutcome.Conflict conflict
                && conflict.current().filter(DirectoryNode.class::isInstance).isPresent();
    }

    @Override
    default Guard guard() {
        return switch (this) {
            case Create _ -> Guard.ABSENT;
            case Set _ -> Guard.NONE;
            case Update _, Delete _, DeleteWithHidden _ -> Guard.PRESENT;
        };
    }

    @Override
    default boolean isGuarded() {
        return !(this instanceof Set);
    }

    @Override
    default boolean isDelete() {
        return this instanceof Delete || this instanceof DeleteWithHidden;
    }

    record Create(Key key, Ttl ttl) implements DirectoryWrite {}

    /** Creates a directory, replacing a key of that name. */
    record Set(Key key, Ttl ttl) implements DirectoryWrite {}

    /** Sets or removes the TTL of a directory. */
    record Update(Key key, Ttl ttl) implements DirectoryWrite {}

    /** Deletes an empty directory. A directory that contains only hidden keys is not empty. */
    record Delete(Key key) implements DirectoryWrite {}

    /**
     * Deletes a directory with its hidden keys, unless it lists anything. etcd cannot check that atomically, so a key
     * that is added between the read and the delete is deleted too.
     */
    record DeleteWithHidden(Key key) implements DirectoryWrite {}
}
