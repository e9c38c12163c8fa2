package io.e3fx.app.cluster.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.Texts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class LatestEventsTest {

    private static final TimelineEvent ELECTION = new TimelineEvent.Elected(at(99), at(100), "m2", OptionalLong.of(3));

    private final TimelineTexts texts = new TimelineTexts(Texts.load());

    @Test
    void doesNotAttributeAnOldOutageToAnUnmeasuredElection() {
        var pause = new TimelineEvent.WritePause(at(60), Duration.ofMillis(500));

        assertThat(texts.summary(LatestEvents.of(List.of(ELECTION, pause)))).contains("Earlier, at ");
    }

    @Test
    void longOutageBelongsToTheElectionThatEndsIt() {
        var gap = new TimelineEvent.WriteGap(at(60), Duration.ofSeconds(37), at(59), at(98), true);

        assertThat(LatestEvents.of(List.of(ELECTION, gap)).isOutageEarlier()).isFalse();
    }

    @Test
    void rangeGrowsOnlyToKeepTheNewestEventInView() {
        LatestEvents latest = LatestEvents.of(List.of(ELECTION));

        assertThat(LatestEvents.of(List.of()).range(at(500))).hasMinutes(1);
        assertThat(latest.range(at(110))).hasMinutes(1);
        assertThat(latest.range(at(200))).hasMinutes(5);
        assertThat(latest.range(at(2_000))).hasHours(1);
    }

    private static Instant at(long seconds) {
        return Instant.ofEpochSecond(seconds);
    }
}
