package io.e3fx.node.api.v2;

/**
 * Limits on v2 watchers.
 *
 * @param maxQueuedEvents how many events a watcher may lag before it is cancelled (100, as in etcd)
 * @param maxBurstEvents replaces {@code maxQueuedEvents} while a log entry is being applied. It is higher, because one
 *     entry may produce many events before a watcher can read any
 * @param maxWatchers the maximum number of watchers; each holds a connection and a few hundred bytes
 */
public record WatchLimits(int maxQueuedEvents, int maxBurstEvents, int maxWatchers) {
    public static final WatchLimits DEFAULT = new WatchLimits(100, 10_000, 100_000);

    public WatchLimits {
        if (maxQueuedEvents < 1 || maxBurstEvents < maxQueuedEvents || maxWatchers < 1) {
            throw new IllegalArgumentException(
                    "watcher limits must be at least 1, and the burst must not be smaller than the queue");
        }
    }
}
