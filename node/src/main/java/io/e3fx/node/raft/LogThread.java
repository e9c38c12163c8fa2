package io.e3fx.node.raft;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * Tracks Ratis's log writer thread. When idle, that thread checks for shutdown only once per second, so a stopping
 * member interrupts it instead of waiting. Thread-safe.
 */
final class LogThread implements StateMachine.DataApi {
    private static final CompletableFuture<Void> NOTHING = CompletableFuture.completedFuture(null);

    private volatile @Nullable Thread thread;
    private volatile boolean isInterrupted;

    /**
     * Records the calling thread as Ratis's log writer, which calls this method before each fsync. Nothing is flushed,
     * because the state machine has no data to sync.
     */
    @Override
    public CompletableFuture<Void> flush(long logIndex) {
        thread = Thread.currentThread();
        return NOTHING;
    }

    /**
     * Interrupts the thread only if it is idle. An interrupt would abort a write, and a busy thread exits on its own.
     */
    void interruptIfIdle() {
        Thread known = thread;
        if (known != null && known.getState() == Thread.State.TIMED_WAITING) {
            isInterrupted = true;
            known.interrupt();
        }
    }

    /**
     * Returns whether {@link #interruptIfIdle} has interrupted the log writer. If so, the interrupt may have aborted a
     * write that had just begun. That failure is harmless, because the member is stopping.
     */
    boolean isInterrupted() {
        return isInterrupted;
    }
}
