package io.e3fx.node.api.v2;

/**
 * Bounds of the hub.
 *
 * @param queuedEvents how many events a watcher may be behind before it is cut off: 100, as etcd's
 * @param burstEvents how many may come at once on top of that: one entry of the log may change many keys, and no watcher can
 *     read in the middle of it
 * @param watchers how many may wait at once: each holds a connection and some hundred bytes
 */
public record WatchLimits(int queuedEvents, int burstEvents, int watchers) {
    /** The limits of a member. */
    public static final WatchLimits DEFAULT = new WatchLimits(100, 10_000, 100_000);

    /** Checks that all are 1 or more, and that a burst is no smaller than the queue. */
    public WatchLimits {
        if (queuedEvents < 1 || burstEvents < queuedEvents || watchers < 1) {
            throw new IllegalArgumentException(
                    "watcher limits must be at least 1, and the burst must not be smaller than the queue");
        }
    }
}
