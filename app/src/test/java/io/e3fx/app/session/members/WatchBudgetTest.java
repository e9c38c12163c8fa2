package io.e3fx.app.session.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.members.WatchBudget.Excess;
import io.e3fx.app.session.members.WatchBudget.Meter;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchBudgetTest {

    private static final int STEPS_PER_SECOND = 100;

    private final WatchBudget budget = new WatchBudget();
    private Instant now = Instant.EPOCH;

    @Test
    void admitsTheBurstAndThenTheRate() {
        Meter meter = budget.full(now);
        assertThat(meter.admits(now, WatchBudget.BURST_BYTES, 1)).isTrue();
        for (int second = 1; second <= 100; second++) {
            assertThat(meter.admits(now.plusSeconds(second), WatchBudget.BYTES_PER_SECOND, 1))
                    .isTrue();
        }
        assertThat(meter.admits(now.plusSeconds(100), 1, 1)).isFalse();
        assertThat(meter.excess()).contains(Excess.TRAFFIC);
        assertThat(budget.allowsFullWatch()).isFalse();
    }

    @Test
    void onlyManyLateChangesInARowAreLag() {
        Meter meter = budget.full(now);
        budget.polled(now, 10);
        Instant late = now.plus(WatchBudget.MAX_LAG);
        assertThat(meter.admits(late.minusMillis(1), 1 << 20, 1)).isTrue();
        assertThat(meter.admits(late, WatchBudget.MAX_LATE_BYTES, 2)).isTrue();
        assertThat(meter.admits(late, 1, 11)).isTrue();
        budget.polled(late, 20);
        late = late.plus(WatchBudget.MAX_LAG);
        assertThat(meter.admits(late, WatchBudget.MAX_LATE_BYTES, 12)).isTrue();
        assertThat(meter.admits(late, 1, 20)).isFalse();
        assertThat(meter.excess()).contains(Excess.BEHIND);
    }

    @Test
    void replayedChangesAreNotLateForANewWatch() {
        budget.polled(now, 10);
        now = now.plus(WatchBudget.MAX_LAG);
        assertThat(budget.narrow(now).admits(now, 1 << 20, 5)).isTrue();
    }

    @Test
    void hiddenTabNarrowsSoonAndReturnsWithoutATrial() {
        Meter meter = budget.full(now);
        budget.setHidden(true);
        assertThat(meter.admits(now, WatchBudget.HIDDEN_BYTES, 1)).isTrue();
        assertThat(meter.admits(now.plusSeconds(3600), 1, 2)).isFalse();
        assertThat(budget.narrow(now).admits(now, 1 << 20, 3)).isTrue();
        assertThat(budget.allowsFullWatch()).isFalse();
        budget.setHidden(false);
        assertThat(budget.allowsFullWatch()).isTrue();
    }

    @Test
    void hiddenTabRunsNoTrial() {
        assertThat(budget.full(now).admits(now, WatchBudget.BURST_BYTES + 1, 1)).isFalse();
        now = now.plus(WatchBudget.FIRST_PAUSE);
        assertThat(budget.isTrialDue(now)).isTrue();
        budget.setHidden(true);
        assertThat(budget.isTrialDue(now)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {1_500_000, 3_000_000, 10_000_000, 100_000_000})
    void trialsPullUnderFivePercentAndEndAfterTheFlood(long bytesPerSecond) {
        var _ = pull(budget.full(now), bytesPerSecond, Duration.ofHours(1));
        Instant start = now;
        long pulled = 0;
        while (now.isBefore(start.plusSeconds(600))) {
            pulled += nextTrial(bytesPerSecond);
            assertThat(budget.allowsFullWatch()).isFalse();
        }
        assertThat(pulled).isLessThan(600 * bytesPerSecond / 20);

        Instant end = now;
        var _ = nextTrial(500_000);
        assertThat(budget.allowsFullWatch()).isTrue();
        assertThat(now).isBeforeOrEqualTo(end.plus(WatchBudget.MAX_PAUSE).plus(WatchBudget.TRIAL));
    }

    @Test
    void pauseGrowsUntilTheFullWatchHasLasted() {
        assertThat(pauseAfterBurst(Duration.ZERO)).isEqualTo(WatchBudget.FIRST_PAUSE);
        assertThat(pauseAfterBurst(Duration.ofSeconds(10))).isEqualTo(WatchBudget.FIRST_PAUSE.multipliedBy(2));
        assertThat(pauseAfterBurst(Duration.ofMinutes(1))).isEqualTo(WatchBudget.FIRST_PAUSE);
    }

    private Duration pauseAfterBurst(Duration quiet) {
        Meter meter = budget.full(now);
        now = now.plus(quiet);
        Instant burst = now;
        assertThat(meter.admits(now, WatchBudget.BURST_BYTES + 1, 1)).isFalse();
        var _ = nextTrial(0);
        return Duration.between(burst, now).minus(WatchBudget.TRIAL);
    }

    private long nextTrial(long bytesPerSecond) {
        while (!budget.isTrialDue(now)) {
            now = now.plusSeconds(1);
        }
        Meter meter = budget.trial(now);
        long pulled = pull(meter, bytesPerSecond, WatchBudget.TRIAL);
        meter.endTrial(now, true);
        return pulled;
    }

    private long pull(Meter meter, long bytesPerSecond, Duration limit) {
        long pulled = 0;
        Instant end = now.plus(limit);
        boolean isOpen = true;
        while (isOpen && now.isBefore(end)) {
            now = now.plusMillis(1000 / STEPS_PER_SECOND);
            pulled += bytesPerSecond / STEPS_PER_SECOND;
            isOpen = meter.admits(now, bytesPerSecond / STEPS_PER_SECOND, 1);
        }
        return pulled;
    }
}
