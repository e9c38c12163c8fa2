package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.FxExtension;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import javafx.application.Platform;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FxExtension.class)
@Timeout(60)
@Tag("extended")
class StallMeterTest {

    private static final Duration STALL = Duration.ofMillis(200);

    @Test
    void recordsStackTraceOfStallAndWeightsStallByDuration() {
        StallMeter meter = new StallMeter();
        Thread sampler = Thread.currentThread();
        AtomicBoolean isBusy = new AtomicBoolean();
        Platform.runLater(() -> keepBusy(isBusy, sampler));
        await(isBusy::get);
        long startNanos = System.nanoTime();
        var _ = meter.sample();
        Stalls stalls = meter.stop();

        assertThat(stalls.longest()).isBetween(STALL, Duration.ofNanos(System.nanoTime() - startNanos));
        // One 200 ms stall covers more than 0.1% of the run, so it shows in the 99.9th percentile.
        assertThat(stalls.percentile999()).isGreaterThan(STALL.dividedBy(2));
        assertThat(stalls.samples()).isGreaterThanOrEqualTo(STALL.toMillis() / 2);
        assertThat(stalls.where()).contains("StallMeterTest.keepBusy");
        assertThat(stalls.text()).contains("longest stall ");
    }

    @Test
    void samplesIdleFxThreadEveryMillisecond() {
        StallMeter meter = StallMeter.start();
        await(() -> meter.stalls().samples() > 50);
        Stalls stalls = meter.stop();

        assertThat(stalls.samples()).isGreaterThan(50);
        assertThat(stalls.percentile999()).isLessThanOrEqualTo(stalls.longest());

        long startNanos = System.nanoTime();
        assertThat(meter.sample() - 1_000_000).isBetween(startNanos, System.nanoTime());
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(Thread.interrupted()).isFalse();
            LockSupport.parkNanos(1_000_000);
        }
    }

    private static void keepBusy(AtomicBoolean isBusy, Thread sampler) {
        isBusy.set(true);
        // Wait for the sampler's WAITING state, which shows that it has captured this thread's stack.
        await(() -> sampler.getState() == Thread.State.WAITING);
        long end = System.nanoTime() + STALL.toNanos();
        while (System.nanoTime() < end) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }
}
