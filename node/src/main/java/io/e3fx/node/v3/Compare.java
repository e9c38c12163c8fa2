package io.e3fx.node.v3;

import java.util.List;

/**
 * A transaction condition, which must hold for every key in a range. A range that contains no keys compares as a single
 * key with no value and all numeric fields 0.
 *
 * @param result the comparison operator
 * @param target the compared field and the value to compare it with
 */
public record Compare(KeyRange keys, Result result, Target target) {
    private static final KeyValue MISSING = KeyValue.deletion(ByteString.EMPTY, 0);

    /** etcd's comparison operators. */
    public enum Result {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL,

        /** An unrecognized operator, which etcd treats as true (recorded case txn-compare-unknown). */
        UNKNOWN
    }

    /** The field of a key to compare, and the number or value to compare it with. */
    public sealed interface Target {}

    /** The number of puts since the key was created. */
    public record Version(long version) implements Target {}

    /** The key's create revision; 0 for a missing key. */
    public record Create(long createRevision) implements Target {}

    /** The revision of the key's last put. */
    public record Mod(long modRevision) implements Target {}

    /** The key's value. For a missing key every comparison fails, even {@link Result#NOT_EQUAL}. */
    public record Value(ByteString value) implements Target {}

    /** The lease attached to the key. */
    public record Lease(long lease) implements Target {}

    /**
     * An unrecognized target. As in etcd, the comparison behaves as if both sides were equal (recorded case
     * txn-compare-unknown).
     */
    public record Unknown() implements Target {}

    int bytes() {
        int valueBytes = target instanceof Value(ByteString value) ? value.length() : 0;
        return keys.bytes() + valueBytes;
    }

    boolean holdsIn(Keyspace keyspace) {
        List<KeyValue> pairs = keyspace.range(keys);
        for (KeyValue pair : pairs) {
            if (!holdsFor(pair)) {
                return false;
            }
        }
        return !pairs.isEmpty() || (!(target instanceof Value) && holdsFor(MISSING));
    }

    private boolean holdsFor(KeyValue pair) {
        int difference = switch (target) {
            case Version(long version) -> Long.compare(pair.version(), version);
            case Create(long revision) -> Long.compare(pair.createRevision(), revision);
            case Mod(long revision) -> Long.compare(pair.modRevision(), revision);
            case Value(ByteString value) -> pair.value().compareTo(value);
            case Lease(long lease) -> Long.compare(pair.lease(), lease);
            case Unknown() -> 0;
        };
        return switch (result) {
            case EQUAL -> difference == 0;
            case GREATER -> difference > 0;
            case LESS -> difference < 0;
            case NOT_EQUAL -> difference != 0;
            case UNKNOWN -> true;
        };
    }
}
