package io.e3fx.launcher.client;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The condition of a compare-and-swap or compare-and-delete. If both parts are present, both must hold. Immutable.
 *
 * @param prevIndex the expected mod revision; never 0, which the API treats as no condition
 * @param prevValue the expected value; never empty, which the API rejects (compare the index instead)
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

    /** Requires the key to have the given mod revision. */
    public static Condition prevIndex(long modRevision) {
        return new Condition(OptionalLong.of(modRevision), Optional.empty());
    }

    /** Requires the key to have the given value. */
    public static Condition prevValue(Bytes value) {
        return new Condition(OptionalLong.empty(), Optional.of(value));
    }
}
