package io.e3fx.client.kv;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;

/**
 * A half-open range of v3 keys.
 *
 * @param end the first key after the range; empty if the range has no upper bound
 */
public record KeyRange(Bytes from, Bytes end) {
    public boolean contains(Key key) {
        return key.bytes().compareTo(from) >= 0 && (end.isEmpty() || key.bytes().compareTo(end) < 0);
    }

    /** Whether the range contains only the key {@link #from}. */
    public boolean isSingleKey() {
        return end.equals(from.concat(Bytes.of(new byte[1])));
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
