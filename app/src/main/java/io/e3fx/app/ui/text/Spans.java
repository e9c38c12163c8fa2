package io.e3fx.app.ui.text;

import java.util.Arrays;

/**
 * Sorted, non-overlapping ranges of a text, each with a kind. Stored in arrays, because there can be hundreds of
 * thousands. Immutable.
 */
public final class Spans {

    private static final Spans NONE = new Spans(new int[0], new int[0], new byte[0], 0);

    private final int[] from;
    private final int[] to;
    private final byte[] kinds;
    private final int count;

    private Spans(int[] from, int[] to, byte[] kinds, int count) {
        this.from = from;
        this.to = to;
        this.kinds = kinds;
        this.count = count;
    }

    public static Spans none() {
        return NONE;
    }

    public int count() {
        return count;
    }

    /** The span's start offset, inclusive. */
    public int from(int number) {
        return from[number];
    }

    /** The span's end offset, exclusive. */
    public int to(int number) {
        return to[number];
    }

    public int kind(int number) {
        return kinds[number];
    }

    /** Returns the first span that ends after the offset, or {@link #count()} if there is none. */
    public int firstEndingAfter(int offset) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (to[middle] > offset) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /**
     * Returns the spans as they are after an edit. Spans that follow the edited text are shifted, and spans that
     * overlap it are dropped.
     */
    public Spans after(Edit edit) {
        int end = edit.at() + edit.removed().length();
        int shift = edit.inserted().length() - edit.removed().length();
        Builder moved = new Builder(count);
        for (int number = 0; number < count; number++) {
            if (to[number] <= edit.at()) {
                moved.add(from[number], to[number], kinds[number]);
            } else if (from[number] >= end) {
                moved.add(from[number] + shift, to[number] + shift, kinds[number]);
            }
        }
        return moved.build();
    }

    /** Returns these spans, and the others that overlap none of them. */
    public Spans with(Spans others) {
        Builder all = new Builder(count + others.count);
        int own = 0;
        for (int other = 0; other < others.count; other++) {
            for (; own < count && to[own] <= others.from[other]; own++) {
                all.add(from[own], to[own], kinds[own]);
            }
            if (own == count || others.to[other] <= from[own]) {
                all.add(others.from[other], others.to[other], others.kinds[other]);
            }
        }
        for (; own < count; own++) {
            all.add(from[own], to[own], kinds[own]);
        }
        return all.build();
    }

    /** Like {@link #after}, but a span that overlaps the edit grows or shrinks with it. */
    Spans stretchedBy(Edit edit) {
        int end = edit.at() + edit.removed().length();
        int shift = edit.inserted().length() - edit.removed().length();
        Builder moved = new Builder(count);
        for (int number = 0; number < count; number++) {
            int start = from[number] >= end ? from[number] + shift : Math.min(from[number], edit.at());
            moved.add(start, to[number] > end ? to[number] + shift : Math.min(to[number], edit.at()), kinds[number]);
        }
        return moved.build();
    }

    /** Collects spans in ascending order. */
    public static final class Builder {
        private int[] from;
        private int[] to;
        private byte[] kinds;
        private int count;

        /** Creates a builder with the given initial capacity. */
        public Builder(int expected) {
            from = new int[Math.max(16, expected)];
            to = new int[from.length];
            kinds = new byte[from.length];
        }

        /** Appends a span after the last one. Empty spans are ignored. */
        public Builder add(int partFrom, int partTo, int kind) {
            if (partTo <= partFrom) {
                return this;
            }
            if (count > 0 && partFrom < to[count - 1]) {
                throw new IllegalArgumentException("spans overlap at " + partFrom);
            }
            if (count == from.length) {
                from = Arrays.copyOf(from, count * 2);
                to = Arrays.copyOf(to, count * 2);
                kinds = Arrays.copyOf(kinds, count * 2);
            }
            from[count] = partFrom;
            to[count] = partTo;
            kinds[count] = (byte) kind;
            count++;
            return this;
        }

        public int count() {
            return count;
        }

        public Spans build() {
            return count == 0 ? NONE : new Spans(from, to, kinds, count);
        }
    }
}
