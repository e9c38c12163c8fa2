package io.e3fx.keyspace.plan;

import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.util.Optional;

/**
 * The difference between the current and the desired state of a key. Immutable.
 *
 * @param key the key at the destination
 * @param current the entry at the destination
 * @param wanted the desired entry
 * @param blocker why the key cannot be written, if the kind is {@code BLOCKED}
 * @param lease the lease that a restore gives the key; absent if it neither had nor has one
 */
public record KeyDifference(
        Key key,
        Kind kind,
        Optional<KeyEntry> current,
        Optional<KeyEntry> wanted,
        Optional<Blocked> blocker,
        Optional<RestoredLease> lease) {

    public enum Kind {
        /** The key exists only at the source. */
        NEW,
        /** The values differ. In a restore, or an import that sets TTLs, another lease or TTL is enough. */
        CHANGED,
        /** The key exists only at the destination. */
        ONLY_IN_TARGET,
        /** The plan excludes the key, for example because it cannot be written at the destination. */
        BLOCKED,
        SAME;

        /** Whether a difference of this kind can be applied. */
        public boolean isApplicable() {
            return effect().isPresent();
        }

        public Optional<KeyTally.Effect> effect() {
            return switch (this) {
                case NEW -> Optional.of(KeyTally.Effect.CREATE);
                case CHANGED -> Optional.of(KeyTally.Effect.UPDATE);
                case ONLY_IN_TARGET -> Optional.of(KeyTally.Effect.DELETE);
                case BLOCKED, SAME -> Optional.empty();
            };
        }
    }
}
