package io.e3fx.node.raft.members;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Test;

final class PauseToleranceTest {
    private final Timestamp elected = Timestamp.currentTime();
    private final AtomicReference<Timestamp> roleStart = new AtomicReference<>(elected);
    private final PauseTolerance pauses = new PauseTolerance(2);

    @Test
    void resumesCheckAfterTicksWithoutMajority() {
        pauses.tick(roleStart, true, true);
        pauses.tick(roleStart, true, false);
        pauses.tick(roleStart, true, false);
        assertThat(roleStart.get().elapsedTimeMs()).isNegative();

        pauses.tick(roleStart, true, false);
        assertThat(roleStart).hasValue(elected);

        pauses.tick(roleStart, true, true);
        assertThat(roleStart.get().elapsedTimeMs()).isNegative();
    }

    @Test
    void suspendsCheckOnlyForReadyLeader() {
        pauses.tick(roleStart, true, true);
        pauses.tick(roleStart, false, false);
        assertThat(roleStart).hasValue(elected);
    }
}
