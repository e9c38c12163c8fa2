package io.e3fx.client.kv;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;

/**
 * A half-open range of v3 keys.
 *
 * @param end the first key after the range; empty if the range has no upper bound
 */
public record KeyRange(Bytes from, Bytes end) {
    public static final KeyRange ALL = new KeyRange(Bytes.EMPTY, Bytes.EMPTY);

    public static KeyRange of(Key key) {
        return new KeyRange(key.bytes(), key.bytes().concat(Bytes.of(new byte[1])));
    }

    public static KeyRange withPrefix(Bytes prefix) {
        byte[] end = prefix.toArray();
        for (int i = end.length - 1; i >= 0; i--) {
            if (++end[i] != 0) {
                return new KeyRange(prefix, Bytes.of(end).slice(0, i + 1));
            }
        }
        return new KeyRange(prefix, Bytes.EMPTY);
    }

    public boolean contains(Key key) {
        return key.bytes().compareTo(from) >= 0 && endsAfter(key.bytes());
    }

    /** Whether a key can be in both ranges. */
    public boolean overlaps(KeyRange other) {
        Bytes first = from.compareTo(other.from) >= 0 ? from : other.from;
        return endsAfter(first) && other.endsAfter(first);
    }

    private boolean endsAfter(Bytes key) {
        return end.isEmpty() || key.compareTo(end) < 0;
    }

    /** Whether the range contains only the key {@link #from}. */
    public boolean isSingleKey() {
        return equals(of(new Key(from)));
    }

    /** A single key, or the bounds as {@code etcdctl role get} prints them. */
    @Override
    public String toString() {
        if (isSingleKey()) {
            return from.toString();
        }
        return "[" + (from.isEmpty() ? from.quoted() : from) + ", " + (end.isEmpty() ? "\u2026" : end) + ")";
    }
}
