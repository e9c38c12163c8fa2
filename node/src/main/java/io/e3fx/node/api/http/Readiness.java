package io.e3fx.node.api.http;

import io.e3fx.node.machine.NotCommittedException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Whether this member serves. As in etcd it does so once it has applied its own publication of this start. It has all then
 * that was committed before, so it denies no key that exists, and reports no old change as a new one. Thread-safe.
 */
public final class Readiness {
    private final Duration patience;
    private final Map<Object, CompletableFuture<Void>> waiting = new ConcurrentHashMap<>();
    private volatile boolean isReady;

    /**
     * Not ready yet.
     *
     * @param patience how long a request waits for it at most
     */
    public Readiness(Duration patience) {
        this.patience = patience;
    }

    /** From now on it serves, and so those that have waited. */
    public void ready() {
        isReady = true;
        waiting.values().forEach(request -> request.complete(null));
    }

    /** Whether it serves. */
    public boolean isReady() {
        return isReady;
    }

    /** Completes when it is ready, and fails with {@link NotCommittedException} when that took too long. */
    public CompletableFuture<Void> await() {
        CompletableFuture<Void> request = new CompletableFuture<>();
        Object key = new Object();
        waiting.put(key, request);
        if (isReady) {
            request.complete(null);
        }
        CompletableFuture<Void> answer = request.orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionallyCompose(_ ->
                        CompletableFuture.failedFuture(new NotCommittedException("this member has not caught up yet")));
        var _ = request.whenComplete((_, _) -> waiting.remove(key));
        return answer;
    }
}
