package io.e3fx.node.raft;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets concurrent callers share one request, so that at most one is in flight. A caller never joins the request in
 * flight, because its response could be stale. Instead, all waiting callers share the next request. Thread-safe and
 * non-blocking.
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

    /** Returns the response to the next request. A request that is already in flight is never reused. */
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
            // Catch everything, because an escaping throwable would leave the waiting callers hanging.
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Completes {@code round} with the response. A round is the future that all callers of one request share. Returns
     * the next round, or null if no caller is waiting.
     */
    private @Nullable CompletableFuture<T> finish(CompletableFuture<T> round, CompletableFuture<T> response) {
        // Complete this round before starting the next. A completion callback that invokes call() can then still join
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
