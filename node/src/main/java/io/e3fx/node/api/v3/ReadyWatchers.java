package io.e3fx.node.api.v3;

import io.e3fx.node.api.http.Call;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The watchers of one stream that have something to read. Each waits for its turn and then reads from the store. Thread-safe. */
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

    /** The next one, which leaves the line; null when there is none. */
    @Nullable
    Watcher poll() {
        return watchers.poll();
    }

    int size() {
        return watchers.size();
    }

    /** Has the stream look at the line, once for all watchers that come before it does. */
    void wakeUp() {
        if (!isWoken.getAndSet(true)) {
            call.wakeUp();
        }
    }

    /** The stream looks at the line from now on. */
    void awake() {
        isWoken.set(false);
    }
}
