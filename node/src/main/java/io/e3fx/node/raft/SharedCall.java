package io.e3fx.node.raft;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A question that many callers share. Callers that come while a question is under way wait for the next one, because theirs
 * must begin after they came. So one question at most is under way. Thread-safe; nothing blocks.
 *
 * @param <T> the answer
 */
final class SharedCall<T> {
    private final Supplier<CompletableFuture<T>> question;

    // Guarded by this. There is a next question only while one runs.
    private @Nullable CompletableFuture<T> running;
    private @Nullable CompletableFuture<T> next;

    /**
     * Creates it.
     *
     * @param question answers or fails within a bounded time
     */
    SharedCall(Supplier<CompletableFuture<T>> question) {
        this.question = question;
    }

    /** The answer to a question that begins after this call. */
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
     * Asks until no caller waits. It loops, because a question may be answered at once, and the next one too, as long as
     * callers arrive.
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
            // Without an answer the callers of the next question would wait for ever.
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Ends a round with its answer, and returns the next round. */
    private @Nullable CompletableFuture<T> finish(CompletableFuture<T> round, CompletableFuture<T> answer) {
        // First the answer: a caller that asks again at once then joins the next round.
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
