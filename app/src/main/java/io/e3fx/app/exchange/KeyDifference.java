package io.e3fx.app.exchange;

import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.util.Optional;

/**
 * How a key here and what it would become stand to each other. Immutable.
 *
 * @param key its path here
 * @param kind how they stand
 * @param here what is here; of one that is blocked what stands in its way, here or above
 * @param wanted what would be here
 */
public record KeyDifference(Key key, Kind kind, Optional<KeyNode> here, Optional<KeyNode> wanted) {

    /** How two keys can stand to each other. */
    public enum Kind {
        /** It is not here. */
        NEW,
        /** It is another one here, or lives for another time. */
        CHANGED,
        /** It is here alone. */
        ONLY_HERE,
        /** A key stands where a directory would be, or a directory where a key would be. */
        BLOCKED,
        /** Both are the same. */
        SAME;

        /** Whether there is something to do about it. */
        public boolean isPossible() {
            return this == NEW || this == CHANGED || this == ONLY_HERE;
        }
    }
}
