package io.e3fx.client.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PooledExecutorTest {

    @Test
    void roundsOfPollsReuseThreads() throws Exception {
        Set<Thread> threads = new HashSet<>();
        for (int round = 0; round < 200; round++) {
            threads.addAll(FanOut.poll(Scheduler.SYSTEM, List.of(1, 2, 3), _ -> Thread.currentThread()));
        }

        assertThat(threads).hasSizeLessThan(300);
    }

    @Test
    void shutdownInterruptsOnlyOwnTasks() throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        try (ExecutorService other = Scheduler.SYSTEM.executor("other")) {
            Future<Boolean> spared = other.submit(() -> release.await(1, TimeUnit.MINUTES));
            Future<Boolean> stopped;
            try (ExecutorService own = Scheduler.SYSTEM.executor("own")) {
                stopped = own.submit(() -> release.await(1, TimeUnit.MINUTES));
                own.shutdownNow();
                assertThatThrownBy(() -> own.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
            }
            release.countDown();

            assertThat(stopped.exceptionNow()).isInstanceOf(InterruptedException.class);
            assertThat(spared.get()).isTrue();
        }
    }

    @Test
    void taskThatBeginsAfterShutdownIsInterruptedAndAwaited() throws Exception {
        Queue<Runnable> pool = new ArrayDeque<>();
        AtomicBoolean wasInterrupted = new AtomicBoolean();
        ExecutorService executor = new PooledExecutor("late", pool::add, Scheduler.SYSTEM);
        executor.execute(() -> wasInterrupted.set(Thread.interrupted()));
        executor.shutdownNow();
        assertThat(executor.awaitTermination(0, TimeUnit.SECONDS)).isFalse();

        pool.remove().run();

        assertThat(wasInterrupted).isTrue();
        assertThat(executor.isTerminated()).isTrue();
    }
}
