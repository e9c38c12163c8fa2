package io.e3fx.testkit;

import java.time.Duration;
import java.util.function.Supplier;

/** Delays messages on the virtual clock, and keeps their order. Thread-safe. */
final class DelayLine {

    private final VirtualScheduler clock;
    private volatile Supplier<Duration> delay = () -> Duration.ZERO;
    private long lastDueNanos;
    private int pending;

    DelayLine(VirtualScheduler clock) {
        this.clock = clock;
    }

    /** Sets the source of the delay, which is called once for each message. */
    void setDelay(Supplier<Duration> next) {
        delay = next;
    }

    /** Without a delay or a message ahead of it, the delivery runs at once on the calling thread. */
    void pass(Runnable delivery) {
        long delayNanos = delay.get().toNanos();
        synchronized (this) {
            if (delayNanos > 0 || pending > 0) {
                long nowNanos = clock.nanoTime();
                lastDueNanos = Math.max(lastDueNanos, nowNanos + delayNanos);
                pending++;
                clock.schedule(Duration.ofNanos(lastDueNanos - nowNanos), () -> deliver(delivery));
                return;
            }
        }
        delivery.run();
    }

    private void deliver(Runnable delivery) {
        synchronized (this) {
            pending--;
        }
        delivery.run();
    }
}
