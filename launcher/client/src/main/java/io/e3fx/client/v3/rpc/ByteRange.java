package io.e3fx.client.v3.rpc;

import com.google.protobuf.ByteString;
import io.e3fx.client.kv.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A half-open range of keys in byte order. Immutable.
 *
 * @param end the exclusive upper bound; empty if unbounded
 */
public record ByteRange(ByteString from, ByteString end) {

    /** The range of all keys. The empty lower bound precedes every key. */
    public static final ByteRange ALL = new ByteRange(ByteString.EMPTY, ByteString.EMPTY);

    public static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    /** All keys with this prefix. */
    public static ByteRange withPrefix(ByteString prefix) {
        return of(KeyRange.withPrefix(Pairs.bytes(prefix)));
    }

    public static ByteRange of(KeyRange range) {
        return new ByteRange(Pairs.bytes(range.from()), Pairs.bytes(range.end()));
    }

    /** Converts the API's {@code key} and {@code range_end} to a range. */
    public static ByteRange of(ByteString key, ByteString rangeEnd) {
        if (rangeEnd.isEmpty()) {
            return singleKey(key);
        }
        return new ByteRange(
                key.equals(ZERO) ? ByteString.EMPTY : key, rangeEnd.equals(ZERO) ? ByteString.EMPTY : rangeEnd);
    }

    /** Returns the range that contains only this key. */
    public static ByteRange singleKey(ByteString key) {
        return new ByteRange(key, after(key));
    }

    /** Returns the smallest key greater than the given one. */
    public static ByteString after(ByteString key) {
        return key.concat(ZERO);
    }

    /** Returns the lower bound as the {@code key} field of a request. */
    public ByteString key() {
        return from.isEmpty() ? ZERO : from;
    }

    /** Returns the upper bound as the {@code range_end} field of a request. */
    public ByteString rangeEnd() {
        return end.isEmpty() ? ZERO : end;
    }

    public boolean contains(ByteString key) {
        return ORDER.compare(key, from) >= 0 && (end.isEmpty() || ORDER.compare(key, end) < 0);
    }

    /** Returns a range with the same end and the given start. */
    public ByteRange startingAt(ByteString key) {
        return new ByteRange(key, end);
    }

    /** Narrows this range to the keys that start with the longest common prefix of {@code first} and {@code second}. */
    public ByteRange narrowToCommonPrefix(ByteString first, ByteString second) {
        int mismatch = Arrays.mismatch(first.toByteArray(), second.toByteArray());
        return intersection(withPrefix(mismatch < 0 ? first : first.substring(0, mismatch)))
                .orElse(this);
    }

    /** Whether {@code later} overlaps or adjoins this range. It must not start before this range. */
    boolean touches(ByteRange later) {
        return end.isEmpty() || ORDER.compare(later.from, end) <= 0;
    }

    /** Returns the union with an overlapping or adjoining range. */
    ByteRange union(ByteRange later) {
        boolean isLonger = !end.isEmpty() && (later.end.isEmpty() || ORDER.compare(later.end, end) > 0);
        return isLonger ? new ByteRange(from, later.end) : this;
    }

    /** Returns the gaps that the given sorted, disjoint parts leave in this range. */
    public List<KeyRange> without(List<ByteRange> parts) {
        List<KeyRange> gaps = new ArrayList<>();
        ByteString next = from;
        for (ByteRange part : parts) {
            if (!part.from.equals(next)) {
                gaps.add(new KeyRange(Pairs.bytes(next), Pairs.bytes(part.from)));
            }
            next = part.end;
        }
        if (parts.isEmpty() || !next.equals(end)) {
            gaps.add(new KeyRange(Pairs.bytes(next), Pairs.bytes(end)));
        }
        return gaps;
    }

    /** Returns the intersection of the two ranges, if any. */
    public Optional<ByteRange> intersection(ByteRange other) {
        ByteString first = ORDER.compare(from, other.from) >= 0 ? from : other.from;
        ByteString last =
                end.isEmpty() || (!other.end.isEmpty() && ORDER.compare(other.end, end) < 0) ? other.end : end;
        boolean isEmpty = !last.isEmpty() && ORDER.compare(first, last) >= 0;
        return isEmpty ? Optional.empty() : Optional.of(new ByteRange(first, last));
    }
}
