package io.e3fx.node.raft;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces concurrent calls so that at most one request is in flight. Callers that arrive during a request share the
 * next one, because they need a request that started after they arrived. Thread-safe and non-blocking.
 *
 * @param <T> the response type
 */
final class SharedCall<T> {
    private final Supplier<CompletableFuture<T>> request;

    // Guarded by this. {@code next} is non-null only while a request is running.
    private @Nullable CompletableFuture<T> running;
    private @Nullable CompletableFuture<T> next;

    /**
     * Creates a shared call.
     *
     * @param request must complete or fail within a bounded time
     */
    SharedCall(Supplier<CompletableFuture<T>> request) {
        this.request = request;
    }

    /** Returns the response to a request that starts after this call. */
    CompletableFuture<T> call() {
        CompletableFuture<T> mine;
        synchronized (this) {
            if (running != null) {
                if (next == null) {
                    next = new CompletableFuture<>();
                }
                return next.copy();
            }
            mine = new CompletableFuture<>();
            running = mine;
        }
        run(mine);
        return mine.copy();
    }

    /**
     * Sends requests until no caller is waiting. Loops instead of recursing, because any number of requests in a row
     * may complete synchronously.
     */
    private void run(@Nullable CompletableFuture<T> first) {
        CompletableFuture<T> round = first;
        while (round != null) {
            CompletableFuture<T> current = round;
            CompletableFuture<T> response = response();
            if (!response.isDone()) {
                var _ = response.whenComplete((_, _) -> run(finish(current, response)));
                return;
            }
            round = finish(current, response);
        }
    }

    private CompletableFuture<T> response() {
        try {
            return request.get();
        } catch (Throwable e) {
            // Turn any throwable into a failure, or the callers that wait for the next request would hang.
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Passes a response to its round, the future shared by all callers of one request. Returns the next round, or null
     * if no caller is waiting.
     */
    private @Nullable CompletableFuture<T> finish(CompletableFuture<T> round, CompletableFuture<T> response) {
        // Complete this round before taking the next one, so that a caller whose callback calls again can still join
        // the next round.
        if (response.state() == Future.State.SUCCESS) {
            round.complete(response.resultNow());
        } else {
            round.completeExceptionally(response.isCancelled() ? new CancellationException() : response.exceptionNow());
        }
        synchronized (this) {
            running = next;
            next = null;
            return running;
        }
    }
}
