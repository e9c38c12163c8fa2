package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SnapshotScheduleTest {
    private final SnapshotSchedule schedule = new SnapshotSchedule(100_000);

    @Test
    void snapshotIsDueAfter1000ChangesEvenInFewLogEntries() {
        schedule.applied(999, 1_000);
        assertThat(schedule.isDue(999)).isFalse();
        schedule.applied(1, 0);
        assertThat(schedule.isDue(999)).isTrue();
    }

    @Test
    void snapshotIsDueAfterAFewLargeChanges() {
        schedule.applied(64, 64 << 20);
        assertThat(schedule.isDue(1_000)).isTrue();
        assertThat(schedule.isDue(64 << 20)).isFalse();
    }

    @Test
    void snapshotIsNotDueUntilLogIsLargerThanSnapshot() {
        schedule.applied(99_998, 1_000);
        assertThat(schedule.isDue(1_000)).isFalse();
        schedule.applied(1, 1);
        assertThat(schedule.isDue(1_000)).isTrue();
    }

    @Test
    void snapshotIsDueAtMaxChangeCountRegardlessOfLogSize() {
        schedule.applied(99_999, 10);
        assertThat(schedule.isDue(1_000)).isFalse();
        schedule.applied(1, 10);
        assertThat(schedule.isDue(1_000)).isTrue();
    }

    @Test
    void countsOnlyChangesSincePreviousSnapshot() {
        schedule.applied(1_000, 2_000);
        schedule.reset();
        assertThat(schedule.isDue(1_000)).isFalse();
        schedule.applied(999, 1_001);
        assertThat(schedule.isDue(1_000)).isFalse();
        schedule.applied(1, 1);
        assertThat(schedule.isDue(1_000)).isTrue();
    }

    @Test
    void smallSnapshotIsDueAtShutdownAfter100Changes() {
        schedule.applied(99, 1_000);
        assertThat(schedule.isDueOnStop(0)).isFalse();
        schedule.applied(1, 0);
        assertThat(schedule.isDueOnStop(31_999)).isTrue();
        assertThat(schedule.isDueOnStop(32_000)).isFalse();
    }
}
