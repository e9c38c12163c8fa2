package io.e3fx.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VirtualSchedulerTest {

    @AutoClose
    private final VirtualScheduler clock = new VirtualScheduler();

    @Test
    void closeWaitsForWorkThatOutlastsTheInterrupt(@TempDir Path folder) {
        Future<Path> saved = clock.submit(() -> {
            assertThatThrownBy(new Semaphore(0)::acquire).isInstanceOf(InterruptedException.class);
            return Files.write(folder.resolve("settings"), new byte[1 << 20]);
        });

        clock.close();

        assertThat(saved.resultNow()).hasSize(1 << 20);
    }

    @Test
    void wakesSleepingThreadExactlyAtItsDeadline() {
        Future<Long> woken = clock.submit(() -> {
            clock.sleep(Duration.ofHours(2));
            return clock.nanoTime();
        });

        clock.advance(Duration.ofHours(2).minusNanos(1));
        assertThat(woken).isNotDone();
        clock.advance(Duration.ofDays(1));
        assertThat(woken.resultNow()).isEqualTo(Duration.ofHours(2).toNanos());
    }

    /**
     * Two busy threads keep waking each other, and {@code settle()} must not mistake them for idle. They look idle
     * because neither calls the scheduler, and one of them is usually parked.
     */
    @Test
    void settlesOnlyAfterThreadsHaveStoppedWakingEachOther() {
        for (int round = 0; round < 200; round++) {
            Semaphore ping = new Semaphore(1);
            Semaphore pong = new Semaphore(0);
            AtomicInteger turns = new AtomicInteger();
            clock.start("ping", () -> play(ping, pong, turns));
            clock.start("pong", () -> play(pong, ping, turns));

            clock.settle();

            assertThat(turns).hasValue(2_000);
        }
    }

    private static void play(Semaphore own, Semaphore other, AtomicInteger turns) {
        for (int turn = 0; turn < 1_000; turn++) {
            own.acquireUninterruptibly();
            turns.incrementAndGet();
            other.release();
        }
    }

    @Test
    void distinguishesAnInterruptFromATimeout() {
        FutureTask<Boolean> wait =
                new FutureTask<>(() -> clock.awaitDone(Duration.ofSeconds(1), new CompletableFuture<>()));
        Thread thread = clock.start("waiter", wait);
        clock.settle();

        thread.interrupt();
        clock.settle();

        assertThat(wait.exceptionNow()).isInstanceOf(InterruptedException.class);
    }

    @Test
    void waitingOnTestThreadAdvancesClockOnlyAsFarAsNeeded() throws InterruptedException {
        CompletableFuture<Void> event = new CompletableFuture<>();
        clock.schedule(Duration.ofSeconds(3), () -> event.complete(null));

        assertThat(clock.awaitDone(Duration.ofSeconds(1), event)).isFalse();
        assertThat(clock.awaitDone(Duration.ofMinutes(1), event)).isTrue();
        assertThat(clock.since(0)).hasSeconds(3);
    }

    @Test
    void failsTheTestOnAnUncaughtException() {
        clock.start("broken", () -> {
            throw new IllegalStateException("defect");
        });

        assertThatThrownBy(clock::settle).isInstanceOf(AssertionError.class).hasRootCauseMessage("defect");
    }
}
