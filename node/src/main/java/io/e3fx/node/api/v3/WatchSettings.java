package io.e3fx.node.api.v3;

import java.time.Duration;

/**
 * Settings of watch streams.
 *
 * @param progressInterval {@code --watch-progress-notify-interval}: the idle time after which a watcher gets a progress
 *     notification, if it requested them
 * @param noLeaderTimeout the time without a leader after which streams that require one are ended; three election
 *     timeouts, as in etcd
 */
public record WatchSettings(Duration progressInterval, Duration noLeaderTimeout) {
    /** etcd's defaults. */
    public static final WatchSettings DEFAULT = new WatchSettings(Duration.ofMinutes(10), Duration.ofSeconds(3));
}
