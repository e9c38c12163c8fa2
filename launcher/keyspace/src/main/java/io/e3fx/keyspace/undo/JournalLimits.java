package io.e3fx.keyspace.undo;

import io.e3fx.client.kv.ReadBounds;

/**
 * Limits on the undo history. Immutable.
 *
 * @param maxEntries the number of entries to keep; older ones are evicted, so that the list stays fast
 * @param maxBytes the maximum size of the entries in memory. The newest entry is always kept, so its size is limited
 *     only by the maximum size of a plan.
 * @param captureBounds how much of what a raw request has changed is read for undo;
 *     more would take too much time and memory
 */
public record JournalLimits(int maxEntries, long maxBytes, ReadBounds captureBounds) {

    public JournalLimits {
        if (maxEntries < 1 || maxBytes < 1) {
            throw new IllegalArgumentException("limits must be positive");
        }
    }

    /**
     * Returns the default limits: 1,000 entries, 32 MiB, and 10,000 keys or 16 MiB per raw request.
     */
    public static JournalLimits defaults() {
        return new JournalLimits(1000, 32L << 20, new ReadBounds(10_000, 16L << 20));
    }
}
