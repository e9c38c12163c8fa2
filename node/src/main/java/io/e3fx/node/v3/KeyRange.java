package io.e3fx.node.v3;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A key range in etcd's notation.
 *
 * @param key the start, inclusive
 * @param rangeEnd the end, exclusive. If it is empty, the range contains only {@code key}. A single zero byte means no
 *     upper bound. Otherwise, the range is empty unless the end sorts after {@code key}.
 */
public record KeyRange(ByteString key, ByteString rangeEnd) implements Comparable<KeyRange> {
    private static final Comparator<KeyRange> ORDER =
            Comparator.comparing(KeyRange::key).thenComparing(KeyRange::rangeEnd);

    private static final ByteString ZERO = ByteString.of("\0");

    public static final KeyRange ALL = new KeyRange(ByteString.EMPTY, ZERO);

    /** Returns the range that contains only {@code key}. */
    public static KeyRange of(ByteString key) {
        return new KeyRange(key, ByteString.EMPTY);
    }

    /** True when no key can be in the range. */
    public boolean isEmpty() {
        return !endsAfter(key);
    }

    /** Returns a prefix shared by all keys in the range. */
    public ByteString commonPrefix() {
        if (rangeEnd.isEmpty()) {
            return key;
        }
        return rangeEnd.equals(ZERO) ? ByteString.EMPTY : key.first(key.commonPrefixLength(rangeEnd));
    }

    /** True when {@code candidate} is in the range. */
    public boolean contains(ByteString candidate) {
        return !startsAfter(candidate) && endsAfter(candidate);
    }

    /** Whether a key with this prefix can be in the range. */
    public boolean overlapsPrefix(String prefix) {
        ByteString bytes = ByteString.of(prefix);
        return key.commonPrefixLength(bytes) == bytes.length() || contains(bytes);
    }

    /** True when {@code candidate} is lower than all keys of the range. */
    boolean startsAfter(ByteString candidate) {
        return candidate.compareTo(key) < 0;
    }

    /** Whether {@code candidate} is inside the range or sorts before it. */
    boolean endsAfter(ByteString candidate) {
        if (rangeEnd.isEmpty()) {
            return candidate.compareTo(key) <= 0;
        }
        return rangeEnd.equals(ZERO) || candidate.compareTo(rangeEnd) < 0;
    }

    /**
     * Whether the union of {@code others} contains every possible key in this range.
     *
     * @param others must be sorted
     */
    boolean isCoveredBy(List<KeyRange> others) {
        // Keys cannot be empty, so the lowest key is a single zero byte.
        Optional<ByteString> next = Optional.of(key.isEmpty() ? ZERO : key);
        for (KeyRange other : others) {
            if (next.filter(this::contains).isEmpty()) {
                return true;
            }
            if (other.contains(next.get())) {
                next = other.exclusiveEnd();
            }
        }
        return next.filter(this::contains).isEmpty();
    }

    /** Returns the smallest key that sorts after the range, or empty if the range has no upper bound. */
    private Optional<ByteString> exclusiveEnd() {
        if (rangeEnd.isEmpty()) {
            return Optional.of(key.successor());
        }
        return rangeEnd.equals(ZERO) ? Optional.empty() : Optional.of(rangeEnd);
    }

    int bytes() {
        return key.length() + rangeEnd.length();
    }

    /** Orders ranges by start key, then by range end. */
    @Override
    public int compareTo(KeyRange other) {
        return ORDER.compare(this, other);
    }
}
