package io.e3fx.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class TimeoutsTest {
    private final Queue<Runnable> checks = new ArrayDeque<>();
    private final Timeouts timeouts = new Timeouts(checks::add);

    @Test
    void failsOnlyOverdueFutures() {
        var patient = timeouts.orTimeout(new CompletableFuture<>(), Duration.ofHours(1));
        var overdue = timeouts.orTimeout(new CompletableFuture<>(), Duration.ZERO);
        assertThat(checks).hasSize(1);

        checks.remove().run();

        assertThat(overdue.exceptionNow()).isInstanceOf(TimeoutException.class);
        assertThat(patient).isNotDone();
        assertThat(checks).hasSize(1);
    }

    @Test
    void schedulesTimeoutChecksOnlyWhileFuturesArePending() {
        var inTime = new CompletableFuture<String>();
        var late = new CompletableFuture<String>();
        timeouts.ifIncomplete(inTime, Duration.ZERO, () -> late.complete("late"));
        inTime.complete("done");

        checks.remove().run();
        assertThat(late).isNotDone();
        assertThat(checks).isEmpty();

        var _ = timeouts.orTimeout(late, Duration.ZERO);
        assertThat(checks).hasSize(1);
    }
}
