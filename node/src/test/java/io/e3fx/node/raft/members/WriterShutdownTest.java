package io.e3fx.node.raft.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WriterShutdownTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final CountDownLatch startedAt = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);

    @AfterEach
    void end() {
        thread.shutdownNow();
    }

    @Test
    void finishesRunningTaskWithoutInterrupt() throws Exception {
        Future<?> work = thread.submit(this::work);
        startedAt.await();

        Thread ending = Thread.ofVirtual().start(() -> WriterShutdown.shutdownAndAwait(thread, LONG));
        while (!thread.isShutdown()) {
            Thread.onSpinWait();
        }
        assertThatThrownBy(() -> thread.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
        released.countDown();

        assertThat(work.get(30, TimeUnit.SECONDS)).isNull();
        assertThat(ending.join(LONG)).isTrue();
        assertThat(thread.isTerminated()).isTrue();
    }

    @Test
    void interruptsTaskAfterTimeout() throws Exception {
        Future<?> work = thread.submit(this::work);
        startedAt.await();

        WriterShutdown.shutdownAndAwait(thread, Duration.ofMillis(20));

        assertThatThrownBy(() -> work.get(30, TimeUnit.SECONDS)).hasRootCauseInstanceOf(InterruptedException.class);
    }

    @Test
    void shutdownDoesNotWaitForTaskIfCallerIsInterrupted() throws Exception {
        Future<?> work = thread.submit(this::work);
        startedAt.await();

        Thread.currentThread().interrupt();
        WriterShutdown.shutdownAndAwait(thread, LONG);

        assertThat(Thread.interrupted()).isTrue();
        assertThatThrownBy(() -> work.get(30, TimeUnit.SECONDS)).hasRootCauseInstanceOf(InterruptedException.class);
    }

    private void work() {
        startedAt.countDown();
        try {
            released.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
