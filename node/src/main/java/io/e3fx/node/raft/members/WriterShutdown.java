package io.e3fx.node.raft.members;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** Stops a thread that writes files. The thread finishes its work first, because an interrupt would abort a write. */
final class WriterShutdown {
    private WriterShutdown() {}

    /** Rejects new tasks and waits for the pending ones; interrupts the thread after the timeout. */
    static void shutdownAndAwait(ExecutorService thread, Duration timeout) {
        thread.shutdown();
        try {
            if (thread.awaitTermination(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        thread.shutdownNow();
    }
}
