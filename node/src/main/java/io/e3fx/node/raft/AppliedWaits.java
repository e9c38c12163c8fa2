package io.e3fx.node.raft;

import io.e3fx.node.machine.Applied;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Lets callers wait until this member has applied a log entry. Callers apply their own timeouts. Thread-safe. */
final class AppliedWaits {

    /** The waiting calls, each with its Raft index. */
    private final Map<Object, Wait> waiting = new ConcurrentHashMap<>();

    private record Wait(long raftIndex, CompletableFuture<Applied> result) {}

    /**
     * Returns a future that completes with the member's state once the entry at {@code raftIndex} has been applied. If
     * the entry has not been applied yet, the future completes on the apply thread.
     *
     * @param applied supplies the current state
     */
    CompletableFuture<Applied> await(long raftIndex, Supplier<Applied> applied) {
        CompletableFuture<Applied> result = new CompletableFuture<>();
        Object key = new Object();
        waiting.put(key, new Wait(raftIndex, result));
        var _ = result.whenComplete((_, _) -> waiting.remove(key));
        // Check the current state only after registering the wait, so that an entry applied in between is not missed.
        reached(applied.get());
        return result;
    }

    /** Completes the waits that the new state satisfies. */
    void reached(Applied now) {
        for (Wait wait : waiting.values()) {
            if (now.raftIndex() >= wait.raftIndex()) {
                wait.result().complete(now);
            }
        }
    }
}
