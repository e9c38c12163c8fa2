package io.e3fx.app.cluster.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class ProbeScheduleTest {

    private static final Instant START = Instant.EPOCH;
    private static final Instant LATER = START.plus(ProbeSchedule.ALERT);

    private final ProbeSchedule schedule = new ProbeSchedule();

    @Test
    void probesOnlyWhileShownOrUnacknowledgedOrAfterChange() {
        assertThat(schedule.isActive(START)).isFalse();
        schedule.sent(START);
        assertThat(schedule.isActive(LATER)).isTrue();
        schedule.acknowledged();
        assertThat(schedule.isActive(START)).isFalse();

        schedule.setShown(true);
        assertThat(schedule.remaining(START)).isEqualTo(ProbeSchedule.SHOWN);
        assertThat(schedule.isActive(START)).isTrue();

        schedule.setShown(false);
        schedule.clusterChanged(START);
        assertThat(schedule.isActive(START)).isTrue();
        schedule.sent(START);
        schedule.acknowledged();
        assertThat(schedule.isActive(START)).isFalse();
    }

    @Test
    void followsAFaultUntilAWriteSucceedsAfterTheClusterHasSettled() {
        schedule.faultExpected(START);
        schedule.settled(START);
        schedule.sent(START);
        schedule.acknowledged();
        assertThat(schedule.isActive(START))
                .as("the fault has had no effect yet")
                .isTrue();
        assertThat(schedule.isActive(LATER)).isFalse();

        schedule.clusterChanged(START);
        schedule.sent(START);
        schedule.acknowledged();
        assertThat(schedule.remaining(START))
                .as("no poll has found the new leader")
                .isEqualTo(ProbeSchedule.FAST);

        schedule.settled(START);
        assertThat(schedule.isActive(START.plus(ProbeSchedule.FAST))).isTrue();
        schedule.sent(START.plus(ProbeSchedule.FAST));
        assertThat(schedule.isActive(START.plusSeconds(1))).isTrue();
        schedule.acknowledged();
        assertThat(schedule.isActive(START.plusSeconds(1))).isFalse();
    }

    @Test
    void probesFasterAfterMissingResponseOrClusterChange() {
        schedule.sent(START);
        assertThat(schedule.remaining(START)).isEqualTo(ProbeSchedule.FAST);

        schedule.sent(LATER);
        assertThat(schedule.remaining(LATER)).isEqualTo(ProbeSchedule.IDLE);

        schedule.clusterChanged(LATER);
        assertThat(schedule.remaining(LATER)).isEqualTo(ProbeSchedule.FAST);
    }

    @Test
    void detectsSystemSleepAndBackwardClockJump() {
        schedule.sent(START);

        assertThat(schedule.hasSkipped(START.plus(ProbeSchedule.IDLE))).isFalse();
        assertThat(schedule.hasSkipped(START.plusSeconds(60))).isTrue();
        assertThat(schedule.hasSkipped(START.minusSeconds(1))).isTrue();
    }
}
