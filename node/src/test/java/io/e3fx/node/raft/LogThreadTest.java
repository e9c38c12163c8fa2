package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LogThreadTest {
    private final LogThread log = new LogThread();

    @Test
    void interruptsIdleThread() throws Exception {
        Thread waiting = Thread.ofPlatform().start(() -> {
            var _ = log.flush(1);
            try {
                var _ = new LinkedBlockingQueue<>().poll(1, TimeUnit.HOURS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        RaftCluster.await("the thread blocks", () -> waiting.getState() == Thread.State.TIMED_WAITING);
        log.interruptIfIdle();
        waiting.join();
    }

    @Test
    void doesNotInterruptBusyThread() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch isRequested = new CountDownLatch(1);
        boolean[] wasInterrupted = {true};
        Thread busy = Thread.ofPlatform().start(() -> {
            var _ = log.flush(1);
            started.countDown();
            while (isRequested.getCount() > 0) {
                Thread.onSpinWait();
            }
            wasInterrupted[0] = Thread.currentThread().isInterrupted();
        });
        started.await();
        log.interruptIfIdle();
        isRequested.countDown();
        busy.join();
        assertThat(wasInterrupted[0]).isFalse();
    }

    @Test
    void interruptsNoThreadBeforeFirstLogWrite() {
        log.interruptIfIdle();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }
}
