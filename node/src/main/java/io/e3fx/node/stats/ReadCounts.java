package io.e3fx.node.stats;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the v2 key reads that this member serves, for {@code /v2/stats/store}. Watches are not counted. The totals
 * include the member's previous runs. Thread-safe.
 */
public final class ReadCounts {
    private final Reading before;
    private final Map<Depth, Counters> sinceStart = new EnumMap<>(Depth.class);

    /** Whether a read is recursive. */
    public enum Depth {
        /** A non-recursive read. */
        NODE,
        /** A recursive read. */
        TREE
    }

    private record Counters(LongAdder found, LongAdder missed) {
        Reading read() {
            return new Reading(found.sum(), missed.sum());
        }
    }

    /**
     * Creates the counters.
     *
     * @param before the totals of the member's previous runs
     */
    public ReadCounts(Reading before) {
        this.before = before;
        for (Depth depth : Depth.values()) {
            sinceStart.put(depth, new Counters(new LongAdder(), new LongAdder()));
        }
    }

    /** Counts a read that found its node. */
    public void found(Depth depth) {
        counters(depth).found().increment();
    }

    /** Counts a read of a node that does not exist. */
    public void missed(Depth depth) {
        counters(depth).missed().increment();
    }

    /** Returns the counts since this process started. */
    public Reading sinceStart(Depth depth) {
        return counters(depth).read();
    }

    private Counters counters(Depth depth) {
        return Objects.requireNonNull(sinceStart.get(depth), "counters are required for each depth");
    }

    /** Returns the total counts, including previous runs. */
    public Reading read() {
        return before.plus(sinceStart(Depth.NODE)).plus(sinceStart(Depth.TREE));
    }

    /**
     * A snapshot of the counters.
     *
     * @param found reads that found a node
     * @param missed reads that found none
     */
    public record Reading(long found, long missed) {
        public static final Reading NONE = new Reading(0, 0);

        private Reading plus(Reading other) {
            return new Reading(found + other.found, missed + other.missed);
        }
    }
}
