package io.e3fx.launcher.client;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The condition on a key for a compare-and-swap or compare-and-delete; with index and value both must hold. Immutable.
 *
 * @param prevIndex the mod revision it must have; never 0, which the API takes for no condition
 * @param prevValue the value it must have; never empty, which the API refuses: compare the index instead
 */
public record Condition(OptionalLong prevIndex, Optional<Bytes> prevValue) {

    public Condition {
        if (prevIndex.isEmpty() && prevValue.isEmpty()) {
            throw new IllegalArgumentException("a condition requires an index or a value");
        }
        if (prevIndex.isPresent() && prevIndex.getAsLong() <= 0) {
            throw new IllegalArgumentException("modifiedIndex must be positive: " + prevIndex.getAsLong());
        }
        if (prevValue.isPresent() && prevValue.get().isEmpty()) {
            throw new IllegalArgumentException("the v2 API cannot compare with an empty value");
        }
    }

    /** The key was not changed since it had this mod revision. */
    public static Condition prevIndex(long modRevision) {
        return new Condition(OptionalLong.of(modRevision), Optional.empty());
    }

    /** The key has this value. */
    public static Condition prevValue(Bytes value) {
        return new Condition(OptionalLong.empty(), Optional.of(value));
    }
}
