package io.e3fx.keyspace.run;

import io.e3fx.client.kv.Stored;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The rule for a v3 key that is missing when its change is undone. That is a conflict, unless the change itself attached
 * an existing key to a lease that is now gone. Undo then creates the key again.
 *
 * <p>etcd does not record why a key was deleted, so this also restores a key that another client had deleted.
 */
public final class OwnExpiry {
    private OwnExpiry() {}

    /** Returns the lease to which a change has moved an existing key, if any. */
    public static OptionalLong lease(Optional<? extends Stored> before, Optional<? extends Stored> after) {
        if (before.isEmpty() || after.isEmpty()) {
            return OptionalLong.empty();
        }
        long lease = after.get().lease();
        return lease == 0 || lease == before.get().lease() ? OptionalLong.empty() : OptionalLong.of(lease);
    }
}
