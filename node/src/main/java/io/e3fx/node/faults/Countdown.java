package io.e3fx.node.faults;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;

/**
 * The number of requests that a fault may still affect. It is one word of memory, which several processes may share:
 * the low bits are the number, and the high bits are the countdown's ID. If the word is reused for another ID, this
 * countdown has ended. Thread-safe and non-blocking.
 */
public final class Countdown {
    public static final int MAX_COUNT = 1_000_000;

    private static final int COUNT_BITS = 20;

    public static final long MAX_ID = -1L >>> COUNT_BITS;

    private static final VarHandle WORD = ValueLayout.JAVA_LONG.varHandle();

    private final MemorySegment word;
    private final long id;

    Countdown(MemorySegment word, long id) {
        this.word = word;
        this.id = id;
    }

    /** Returns a countdown that only this member uses. */
    public static Countdown of(int count) {
        return new Countdown(MemorySegment.ofArray(new long[1]), 1).start(count);
    }

    Countdown start(int count) {
        WORD.setVolatile(word, 0L, id << COUNT_BITS | count);
        return this;
    }

    boolean isStarted() {
        return read() >>> COUNT_BITS == id;
    }

    int remaining() {
        return remaining(read());
    }

    /** Counts one request. Returns false if the count was already used up. */
    boolean take() {
        for (long seen = read(); remaining(seen) > 0; seen = read()) {
            if (WORD.compareAndSet(word, 0L, seen, seen - 1)) {
                return true;
            }
        }
        return false;
    }

    private int remaining(long value) {
        return value >>> COUNT_BITS == id ? (int) (value & ((1 << COUNT_BITS) - 1)) : 0;
    }

    private long read() {
        return (long) WORD.getVolatile(word, 0L);
    }
}
