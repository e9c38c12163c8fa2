package io.e3fx.node.api.v2;

/**
 * Limits on v2 watchers.
 *
 * @param queuedEvents how many events a watcher may lag before it is cancelled (100, as in etcd)
 * @param burstEvents the higher queue limit while one log entry is applied, because an entry may change many keys and
 *     watchers cannot read meanwhile
 * @param watchers the maximum number of watchers; each holds a connection and a few hundred bytes
 */
public record WatchLimits(int queuedEvents, int burstEvents, int watchers) {
    public static final WatchLimits DEFAULT = new WatchLimits(100, 10_000, 100_000);

    public WatchLimits {
        if (queuedEvents < 1 || burstEvents < queuedEvents || watchers < 1) {
            throw new IllegalArgumentException(
                    "watcher limits must be at least 1, and the burst must not be smaller than the queue");
        }
    }
}
