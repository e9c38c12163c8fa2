package io.e3fx.node.api.http;

import io.e3fx.node.machine.NotCommittedException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Tracks whether this member is ready to serve clients. As in etcd, a member proposes its client URLs at startup, and
 * is ready once it has applied that entry. By then it has applied all earlier commits, so it cannot report an existing
 * key as missing or an old change as new. Thread-safe.
 */
public final class Readiness {
    private final Duration timeout;
    private final SetupGate setup;
    private final Map<Object, CompletableFuture<Void>> waiting = new ConcurrentHashMap<>();
    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
    private volatile boolean isReady;

    /**
     * Starts in the not-ready state.
     *
     * @param timeout the maximum time that a request waits for readiness
     */
    public Readiness(Duration timeout) {
        this(timeout, SetupGate.open());
    }

    /** Starts in the not-ready state, in a cluster whose setup may be unfinished. */
    public Readiness(Duration timeout, SetupGate setup) {
        this.timeout = timeout;
        this.setup = setup;
    }

    /** Returns the gate that a client's request must pass first, even if this member is ready. */
    public SetupGate setup() {
        return setup;
    }

    /** Marks the member as ready and releases the waiting requests. */
    public void ready() {
        isReady = true;
        waiting.values().forEach(request -> request.complete(null));
        listeners.forEach(this::notifyOnce);
    }

    /** Runs the listener once the member is ready, on any thread. The listener must not block. */
    public void whenReady(Runnable listener) {
        listeners.add(listener);
        if (isReady) {
            notifyOnce(listener);
        }
    }

    /** Reverts {@link #whenReady}. */
    public void forget(Runnable listener) {
        listeners.remove(listener);
    }

    private void notifyOnce(Runnable listener) {
        if (listeners.remove(listener)) {
            listener.run();
        }
    }

    public boolean isReady() {
        return isReady;
    }

    /**
     * Returns a future that completes when the member is ready, or fails with {@link NotCommittedException} on timeout.
     */
    public CompletableFuture<Void> await() {
        CompletableFuture<Void> request = new CompletableFuture<>();
        Object key = new Object();
        waiting.put(key, request);
        if (isReady) {
            request.complete(null);
        }
        CompletableFuture<Void> result = request.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionallyCompose(_ ->
                        CompletableFuture.failedFuture(new NotCommittedException("this member has not caught up yet")));
        var _ = request.whenComplete((_, _) -> waiting.remove(key));
        return result;
    }
}
