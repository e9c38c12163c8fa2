package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.timeline.TimelineEvent.Elected;
import io.e3fx.app.cluster.timeline.TimelineEvent.WriteGap;
import io.e3fx.app.cluster.timeline.TimelineEvent.WritePause;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The last election and the last outage, which may be unrelated. */
record LatestEvents(Optional<Elected> election, Optional<TimelineEvent> outage) {

    static LatestEvents of(List<TimelineEvent> newestFirst) {
        return new LatestEvents(
                newestFirst.stream()
                        .filter(Elected.class::isInstance)
                        .map(Elected.class::cast)
                        .findFirst(),
                newestFirst.stream()
                        .filter(event -> event instanceof WriteGap || event instanceof WritePause)
                        .findFirst());
    }

    /** Whether the outage ended longer before the election than a late poll can explain. */
    boolean isOutageEarlier() {
        return election.isPresent()
                && outage.map(event -> event instanceof WriteGap gap ? gap.until() : event.at())
                        .filter(end -> end.plus(History.MAX_SILENCE)
                                .isBefore(election.get().earliest()))
                        .isPresent();
    }

    /** Returns the shortest range that shows the newer event. In a longer one, a failover is only a few pixels wide. */
    Duration range(Instant now) {
        Instant newest = Stream.concat(election.stream(), outage.stream())
                .map(TimelineEvent::at)
                .max(Comparator.naturalOrder())
                .orElse(now);
        return History.rangeCovering(Duration.between(newest, now));
    }
}
