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
    private final Supplier<CompletableFuture<T>> question;

    // Guarded by this. {@code next} is non-null only while a request is running.
    private @Nullable CompletableFuture<T> running;
    private @Nullable CompletableFuture<T> next;

    /**
     * Creates a shared call.
     *
     * @param question must complete or fail within a bounded time
     */
    SharedCall(Supplier<CompletableFuture<T>> question) {
        this.question = question;
    }

    /** Returns the response to a request that starts after this call. */
    CompletableFuture<T> ask() {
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
            CompletableFuture<T> answer = answer();
            if (!answer.isDone()) {
                var _ = answer.whenComplete((_, _) -> run(finish(current, answer)));
                return;
            }
            round = finish(current, answer);
        }
    }

    private CompletableFuture<T> answer() {
        try {
            return question.get();
        } catch (Throwable e) {
            // Otherwise the callers waiting for the next request would hang.
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Completes a round with its response and returns the next round, if any. */
    private @Nullable CompletableFuture<T> finish(CompletableFuture<T> round, CompletableFuture<T> answer) {
        // Complete first, so that a caller that immediately calls again joins the next round.
        if (answer.state() == Future.State.SUCCESS) {
            round.complete(answer.resultNow());
        } else {
            round.completeExceptionally(answer.isCancelled() ? new CancellationException() : answer.exceptionNow());
        }
        synchronized (this) {
            running = next;
            next = null;
            return running;
        }
    }
}
