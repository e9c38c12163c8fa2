package io.e3fx.node.api.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PingStrikesTest {
    private static final Duration MIN_TIME = Duration.ofSeconds(5);
    private static final Duration EARLY = MIN_TIME.minusNanos(1);

    private final PingStrikes strikes = new PingStrikes(MIN_TIME);
    private long nanos;

    @Test
    void rejectsThirdPrematurePingEvenIfValidPingsCameInBetween() {
        assertThat(pings(3, EARLY, true)).containsOnly(false);
        assertThat(pings(10, MIN_TIME, true)).containsOnly(false);
        assertThat(pings(1, EARLY, true)).containsExactly(true);
    }

    @Test
    void responseResetsCountOfEarlyPings() {
        assertThat(pings(3, EARLY, true)).containsOnly(false);
        strikes.responded();
        assertThat(pings(4, EARLY, true)).containsExactly(false, false, false, true);
    }

    @Test
    void clientWithoutOpenCallsMayPingOnlyEveryTwoHours() {
        assertThat(pings(10, Duration.ofHours(2), false)).containsOnly(false);
        assertThat(pings(3, Duration.ofMinutes(119), false)).containsExactly(false, false, true);
    }

    private List<Boolean> pings(int count, Duration pause, boolean hasOpenCalls) {
        return Stream.generate(() -> {
                    nanos += pause.toNanos();
                    return strikes.isTooMany(nanos, hasOpenCalls);
                })
                .limit(count)
                .toList();
    }
}
