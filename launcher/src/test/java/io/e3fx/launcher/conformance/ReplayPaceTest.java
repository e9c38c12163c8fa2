package io.e3fx.launcher.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayPaceTest {

    private long nanos;
    private int replays;

    @ParameterizedTest
    @CsvSource({"500, 0, 1", "0, 9000, 1", "501, 0, 3"})
    void repeatsFailedReplayOnlyIfItFellBehindSchedule(long lagMillis, long awaitMillis, int expected)
            throws Exception {
        ReplayPace pace = new ReplayPace(() -> nanos);

        List<String> differences = pace.playOnSchedule(() -> {
            replays++;
            nanos += Duration.ofMillis(lagMillis).toNanos();
            return pace.await(() -> {
                nanos += Duration.ofMillis(awaitMillis).toNanos();
                return List.of("ttl");
            });
        });

        assertThat(differences).containsExactly("ttl");
        assertThat(replays).isEqualTo(expected);
    }
}
