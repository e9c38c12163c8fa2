package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.spec.ClusterEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskSpaceWaitTest {
    private static final long FULL = 0;
    private static final long FREE = DiskSpaceWait.ENOUGH_BYTES + 1;
    private static final long FIRST = DiskSpaceWait.FIRST_PAUSE.toNanos();

    private final DiskSpaceWait waiting = new DiskSpaceWait();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "this member is exiting: its log failed: No space left on device",
                "this member is exiting: its log failed: Disk quota exceeded",
                "this member is exiting: its log failed: There is not enough space on the disk"
            })
    void waitsForSpaceIfLogReportsFullDisk(String lastWords) {
        assertThat(waiting.onEvent(died("etcd2", 1, lastWords), FREE, 0)).isTrue();

        assertThat(waiting.due(FREE, FIRST - 1)).isEmpty();
        assertThat(waiting.due(FREE, FIRST)).containsExactly("etcd2");
        assertThat(waiting.due(FREE, FIRST)).isEmpty();
    }

    @Test
    void waitsForSpaceIfMemberExitsSilentlyOnFullDisk() {
        assertThat(waiting.onEvent(died("etcd2", 1), FULL, 0)).isTrue();

        assertThat(waiting.due(FULL, 10 * FIRST)).isEmpty();
        assertThat(waiting.due(DiskSpaceWait.ENOUGH_BYTES, 10 * FIRST)).isEmpty();
        assertThat(waiting.due(FREE, 10 * FIRST)).containsExactly("etcd2");
    }

    @Test
    void ignoresKillsAndExitsUnrelatedToDiskSpace() {
        assertThat(waiting.onEvent(died("etcd1", 1, "java.lang.OutOfMemoryError"), FREE, 0))
                .isFalse();
        assertThat(waiting.onEvent(died("etcd2", 137), FULL, 0)).isFalse();

        assertThat(waiting.due(FREE, 10 * FIRST)).isEmpty();
    }

    @Test
    void manualCommandCancelsAutomaticRestart() {
        for (ClusterEvent event : List.of(
                new ClusterEvent.Stopped("etcd2"),
                new ClusterEvent.ProcessStarted("etcd2", 7),
                new ClusterEvent.Removed("etcd2"),
                new ClusterEvent.Wiped("etcd2"))) {
            waiting.onEvent(died("etcd2", 1), FULL, 0);
            assertThat(waiting.onEvent(event, FREE, 1)).isFalse();

            assertThat(waiting.due(FREE, 10 * FIRST)).as("%s", event).isEmpty();
        }
    }

    /**
     * Restarts need a backoff, because a member can keep exiting although the disk has free space, for example if a
     * disk quota is exceeded.
     */
    @Test
    void backsOffAfterRepeatedExits() {
        List<Long> pauses = new ArrayList<>();
        long now = 0;
        for (int i = 0; i < 8; i++) {
            waiting.onEvent(died("etcd2", 1, "Disk quota exceeded"), FREE, now);
            long before = now;
            while (waiting.due(FREE, now).isEmpty()) {
                now += FIRST;
            }
            pauses.add((now - before) / FIRST);
            waiting.onEvent(new ClusterEvent.ProcessStarted("etcd2", 7), FREE, now);
        }
        assertThat(pauses).containsExactly(1L, 2L, 4L, 8L, 16L, 30L, 30L, 30L);
    }

    private static ClusterEvent died(String member, int exitCode, String... lastLines) {
        return new ClusterEvent.Died(member, OptionalInt.of(exitCode), List.of(lastLines));
    }
}
