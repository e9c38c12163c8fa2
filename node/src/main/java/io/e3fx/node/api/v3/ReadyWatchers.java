package io.e3fx.node.api.v3;

import io.e3fx.node.api.http.rpc.Call;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The queue of a stream's watchers that have events to read from the store. Thread-safe. */
final class ReadyWatchers {
    private final Call call;
    private final Queue<Watcher> watchers = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isWoken = new AtomicBoolean();

    ReadyWatchers(Call call) {
        this.call = call;
    }

    void add(Watcher watcher) {
        watchers.add(watcher);
    }

    /** Removes and returns the next watcher, or null if the queue is empty. */
    @Nullable
    Watcher poll() {
        return watchers.poll();
    }

    int size() {
        return watchers.size();
    }

    /** Wakes the stream. Calls made before the stream runs are coalesced into one wake-up. */
    void wakeUp() {
        if (!isWoken.getAndSet(true)) {
            call.wakeUp();
        }
    }

    /**
     * Allows the next call of {@code wakeUp()} to wake the stream again. The stream calls this before it polls the
     * queue, so that it misses no watcher that is added later.
     */
    void clearWakeUp() {
        isWoken.set(false);
    }
}
