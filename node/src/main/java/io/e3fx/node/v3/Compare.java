package io.e3fx.node.v3;

import java.util.List;

/**
 * A condition of a transaction. It must hold for every pair of a range; an empty range compares as one pair without a value,
 * whose numbers are 0.
 *
 * @param keys the range
 * @param result how the pair must be, compared with {@code target}
 * @param target the compared field, and the value to compare it with
 */
public record Compare(KeyRange keys, Result result, Target target) {
    private static final KeyValue MISSING = KeyValue.deletion(ByteString.EMPTY, 0);

    /** etcd's results. */
    public enum Result {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL,

        /** A number that etcd does not know: holds (case txn-compare-unknown). */
        UNKNOWN
    }

    /** etcd's targets, each with the number or value to compare with. */
    public sealed interface Target {}

    /** How often the key was put since its creation. */
    public record Version(long version) implements Target {}

    /** The revision of the key's creation; 0 holds for a key that is not there. */
    public record Create(long createRevision) implements Target {}

    /** The revision of the key's last put. */
    public record Mod(long modRevision) implements Target {}

    /** The value. A missing pair has none, so nothing holds for it, not even {@link Result#NOT_EQUAL}. */
    public record Value(ByteString value) implements Target {}

    /** The lease that the key hangs on. */
    public record Lease(long lease) implements Target {}

    /** A number that etcd does not know: counts as equal (case txn-compare-unknown). */
    public record Unknown() implements Target {}

    int bytes() {
        int valueBytes = target instanceof Value(ByteString value) ? value.length() : 0;
        return keys.bytes() + valueBytes;
    }

    boolean holdsIn(Keyspace keyspace) {
        List<KeyValue> pairs = keyspace.range(keys);
        return pairs.isEmpty()
                ? !(target instanceof Value) && holdsFor(MISSING)
                : pairs.stream().allMatch(this::holdsFor);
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
