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
     * Remembers the calling thread, which is Ratis's log writer: that thread calls this method before each fsync. The
     * state machine itself has nothing to sync.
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
     * Whether {@link #interruptIfIdle} interrupted the thread. A write that raced with the interrupt fails, but that is
     * harmless because the member is stopping.
     */
    boolean isInterrupted() {
        return isInterrupted;
    }
}
