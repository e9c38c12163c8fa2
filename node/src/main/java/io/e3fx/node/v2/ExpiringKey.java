package io.e3fx.node.v2;

import java.time.Instant;
import java.util.Comparator;
import java.util.Iterator;

/** A key and its expiration time. Ordered by time and then by key, so that all members use the same order. */
public record ExpiringKey(Instant at, KeyPath key) implements Comparable<ExpiringKey> {
    private static final Comparator<ExpiringKey> ORDER =
            Comparator.comparing(ExpiringKey::at).thenComparing(ExpiringKey::key, ExpiringKey::compareKeys);

    @Override
    public int compareTo(ExpiringKey other) {
        return ORDER.compare(this, other);
    }

    private static int compareKeys(KeyPath one, KeyPath other) {
        Iterator<Bytes> left = one.names().iterator();
        Iterator<Bytes> right = other.names().iterator();
        while (left.hasNext() && right.hasNext()) {
            int difference = left.next().compareTo(right.next());
            if (difference != 0) {
                return difference;
            }
        }
        return Boolean.compare(left.hasNext(), right.hasNext());
    }
}
