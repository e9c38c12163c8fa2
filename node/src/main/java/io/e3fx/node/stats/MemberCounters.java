package io.e3fx.node.stats;

import java.time.InstantSource;

/**
 * The statistics of this member.
 *
 * @param self peer traffic
 * @param reads key reads
 * @param followers append requests to followers
 * @param metrics Prometheus metrics
 */
public record MemberCounters(
        SelfStats self, ReadCounts reads, FollowerStats followers, Metrics metrics, ClientStats clients) {
    /** Creates the counters; {@code before} holds the read counts from the member's previous runs. */
    public static MemberCounters startingAt(ReadCounts.Reading before, InstantSource clock) {
        return new MemberCounters(
                new SelfStats(clock),
                new ReadCounts(before),
                new FollowerStats(),
                new Metrics(),
                new ClientStats(clock));
    }
}
