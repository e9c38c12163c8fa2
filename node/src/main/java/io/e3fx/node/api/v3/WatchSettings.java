package io.e3fx.node.api.v3;

import java.time.Duration;

/**
 * The settings of streams.
 *
 * @param progressInterval {@code --experimental-watch-progress-notify-interval}: a watcher that asked for it hears of
 *     progress when it had no events for that time
 * @param leaderPatience after that time without a leader the streams end whose clients require one: three election timeouts,
 *     as in etcd
 */
public record WatchSettings(Duration progressInterval, Duration leaderPatience) {
    /** etcd's defaults. */
    public static final WatchSettings DEFAULT = new WatchSettings(Duration.ofMinutes(10), Duration.ofSeconds(3));
}
