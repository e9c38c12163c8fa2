package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.kv.LeaseTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LeaseCountdownTest {

    @Test
    void shortLeaseShowsOnlyWhatWasReadAndNothingOnceThatIsOld() {
        LeaseCountdown countdown = LeaseCountdown.of(reading(0, 7, 1));
        assertThat(seconds(countdown, 5)).isEqualTo(7);
        assertThat(countdown.at(at(6))).isEmpty();
    }

    @Test
    void longLeaseCountsDownByLessThanATwentieth() {
        LeaseCountdown countdown = LeaseCountdown.of(reading(0, 200, 1));
        assertThat(seconds(countdown, 3)).isEqualTo(197);
        assertThat(seconds(countdown, 14)).isEqualTo(191);
        assertThat(countdown.nextRead()).isBefore(at(10));
    }

    @Test
    void renewedLeaseStopsAtTheLowestValueThatItHad() {
        LeaseCountdown countdown = LeaseCountdown.of(reading(0, 400, 1)).after(reading(210, 405, 1));
        assertThat(seconds(countdown, 212)).isEqualTo(403);
        assertThat(seconds(countdown, 225)).isEqualTo(400);
        assertThat(isRenewed(countdown)).isTrue();
        assertThat(isRenewed(countdown.after(reading(416, 199, 1)))).isFalse();
    }

    @Test
    void noticesRenewalsThatAreMoreFrequentThanReadings() {
        LeaseCountdown countdown = LeaseCountdown.of(reading(0, 9, 1));
        assertThat(isRenewed(countdown.after(reading(1, 9, 1)).after(reading(2, 9, 1))))
                .isTrue();
    }

    @Test
    void newLeaderIsNotARenewal() {
        assertThat(isRenewed(LeaseCountdown.of(reading(0, 5, 1)).after(reading(1, 10, 2))))
                .isFalse();
    }

    @Test
    void slowResponseIsNotARenewal() {
        LeaseTime slow = new LeaseTime(Duration.ofSeconds(10), Duration.ofSeconds(8), at(1), at(5), 1);
        assertThat(isRenewed(LeaseCountdown.of(reading(0, 9, 1)).after(slow))).isFalse();
    }

    @Test
    void overdueLeaseIsNotRenewed() {
        assertThat(isRenewed(LeaseCountdown.of(reading(0, 0, 1)).after(reading(5, 0, 1))))
                .isFalse();
    }

    private static boolean isRenewed(LeaseCountdown countdown) {
        return countdown.at(countdown.last().receivedAt()).orElseThrow().isRenewed();
    }

    private static long seconds(LeaseCountdown countdown, int second) {
        return countdown.at(at(second)).orElseThrow().remaining().toSeconds();
    }

    private static LeaseTime reading(int second, int remainingSeconds, long raftTerm) {
        return new LeaseTime(
                Duration.ofSeconds(600), Duration.ofSeconds(remainingSeconds), at(second), at(second), raftTerm);
    }

    private static Instant at(int second) {
        return Instant.EPOCH.plusSeconds(second);
    }
}
