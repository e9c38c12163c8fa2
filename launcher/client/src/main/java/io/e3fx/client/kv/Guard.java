package io.e3fx.client.kv;

import io.e3fx.client.Bytes;
import java.util.Optional;
import java.util.OptionalLong;

/** The condition that a key must meet for a write to be applied. In v3, it becomes the compares of a transaction. */
public sealed interface Guard {
    Guard NONE = Existence.ANY;
    Guard ABSENT = Existence.MUST_NOT_EXIST;
    Guard PRESENT = Existence.MUST_EXIST;

    static Matches modRevision(long modRevision) {
        return new Matches(OptionalLong.of(modRevision), Optional.empty());
    }

    enum Existence implements Guard {
        ANY,
        MUST_NOT_EXIST,
        MUST_EXIST
    }

    /** The key exists with this mod revision, this value, or both. */
    record Matches(OptionalLong modRevision, Optional<Bytes> value) implements Guard {
        public Matches {
            if (modRevision.isEmpty() && value.isEmpty()) {
                throw new IllegalArgumentException("a condition requires an index or a value");
            }
            if (modRevision.orElse(1) <= 0) {
                throw new IllegalArgumentException("modifiedIndex must be positive: " + modRevision.getAsLong());
            }
        }
    }
}
