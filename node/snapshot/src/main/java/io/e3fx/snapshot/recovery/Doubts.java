package io.e3fx.snapshot.recovery;

import com.google.protobuf.ByteString;
import java.io.Serializable;
import java.util.List;

/**
 * What a result may have lost or got wrong. Immutable.
 *
 * @param keys the first {@link #MAX_KEYS} of the {@code keyCount} doubtful keys, in order
 */
public record Doubts(List<Hole> holes, List<Key> keys, long keyCount) implements Serializable {
    public static final Doubts NONE = new Doubts(List.of(), List.of(), 0);
    public static final int MAX_KEYS = 100_000;

    public Doubts {
        holes = List.copyOf(holes);
        keys = List.copyOf(keys);
    }

    /**
     * Revisions whose rows the database has lost, including both ends.
     *
     * @param isInWal whether the WAL certainly has all their requests
     */
    public record Hole(long first, long last, boolean isInWal) implements Serializable {}

    public record Key(ByteString name, Reason reason) implements Serializable {}

    public enum Reason {
        /** The value comes from an unused page or an old backup, so the key may have been changed or deleted since. */
        MAYBE_OUTDATED,
        /** The key's last put or delete is a request of the WAL that may have failed. */
        MAYBE_NEVER_WRITTEN,
        /** The value is in the result, but a part of it is wrong. */
        CORRUPT_VALUE,
        /** The database's value was corrupt or differed from the base's, so the result has another copy of its revision. */
        REPLACED_VALUE,
        /** Another copy of the same revision differs, and either may be the right one. */
        COPIES_DIFFER,
        /** The WAL shows that the key existed, but it is not in the result. */
        NO_VALUE
    }
}
