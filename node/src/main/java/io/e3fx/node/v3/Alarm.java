package io.e3fx.node.v3;

import java.util.Comparator;

/**
 * An alarm, which stays active until an operator disarms it. Ordered by member.
 *
 * @param member the ID of the affected member
 */
public record Alarm(long member, Kind kind) implements Comparable<Alarm> {
    private static final Comparator<Alarm> ORDER =
            Comparator.comparing(Alarm::member, Long::compareUnsigned).thenComparing(Alarm::kind);

    public enum Kind {
        /** The store is full, and rejects requests that would grow it. */
        NOSPACE,
        /** The members' data differs, and the store rejects all changes. */
        CORRUPT
    }

    @Override
    public int compareTo(Alarm other) {
        return ORDER.compare(this, other);
    }
}
