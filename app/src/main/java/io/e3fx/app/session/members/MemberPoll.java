package io.e3fx.app.session.members;

import io.e3fx.client.members.ObservedCluster;
import java.time.Instant;

/** The result of one poll. Each member responded between the two times, which are seconds apart if another one hangs. */
public record MemberPoll(ObservedCluster cluster, Instant startedAt, Instant endedAt) {

    /** Returns a poll that took no time. */
    public static MemberPoll at(Instant time, ObservedCluster cluster) {
        return new MemberPoll(cluster, time, time);
    }
}
