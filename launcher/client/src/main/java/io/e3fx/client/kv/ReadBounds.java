package io.e3fx.client.kv;

import io.e3fx.client.TooLargeException;

/**
 * Limits on a read.
 *
 * @param maxNodes the maximum number of nodes that the store lists
 * @param maxValueBytes the maximum total size of the values
 */
public record ReadBounds(int maxNodes, long maxValueBytes) {
    public ReadBounds {
        if (maxNodes < 1 || maxValueBytes < 1) {
            throw new IllegalArgumentException("bounds must be positive");
        }
    }

    /** Throws if entries of this number and size exceed the bounds. */
    public void check(int nodes, long valueBytes) throws TooLargeException {
        if (nodes > maxNodes || valueBytes > maxValueBytes) {
            throw new TooLargeException(nodes);
        }
    }
}
