package io.e3fx.app.exchange;

import io.e3fx.app.changes.KeyTally;
import io.e3fx.app.changes.TaskFailure.Blocked;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.util.Optional;

/**
 * How a key here and what it would become stand to each other. Immutable.
 *
 * @param key its path here
 * @param kind how they stand
 * @param here what is here
 * @param wanted what would be here
 * @param obstacle why it is blocked
 */
public record KeyDifference(
        Key key, Kind kind, Optional<KeyNode> here, Optional<KeyNode> wanted, Optional<Blocked> obstacle) {

    /** How two keys can stand to each other. */
    public enum Kind {
        /** It is not here. */
        NEW,
        /** It is another one here, or lives for another time. */
        CHANGED,
        /** It is here alone. */
        ONLY_HERE,
        /** Nothing can be planned for it. */
        BLOCKED,
        /** Both are the same. */
        SAME;

        /** Whether there is something to do about it. */
        public boolean isPossible() {
            return effect().isPresent();
        }

        /** What applying it does. */
        Optional<KeyTally.Effect> effect() {
            return switch (this) {
                case NEW -> Optional.of(KeyTally.Effect.CREATE);
                case CHANGED -> Optional.of(KeyTally.Effect.UPDATE);
                case ONLY_HERE -> Optional.of(KeyTally.Effect.DELETE);
                case BLOCKED, SAME -> Optional.empty();
            };
        }
    }
}
