package io.e3fx.app.session;

import io.e3fx.launcher.client.Scheduler;
import java.time.Duration;
import java.util.function.Consumer;

/** Keeps periodic work alive after an unexpected exception, which is logged and becomes a {@link Problem} to show. */
public final class Polling {

    private static final Duration RESTART_PAUSE = Duration.ofSeconds(3);

    /** One round of a poll. */
    @FunctionalInterface
    public interface Read<T> {
        /** Blocks. */
        Result<T> run() throws InterruptedException;
    }

    private Polling() {}

    /** Runs one round, and returns a failure instead of throwing, so that the caller schedules the next one. */
    public static <T> Result<T> read(Read<T> round) throws InterruptedException {
        try {
            return round.run();
        } catch (RuntimeException defect) {
            return new Result.Failed<>(report(defect));
        }
    }

    /** Runs a loop until it returns or the thread is interrupted, and restarts it after each exception. */
    static void supervise(Scheduler scheduler, Runnable loop, Consumer<Problem> failed) {
        try {
            while (!completes(loop, failed)) {
                scheduler.sleep(RESTART_PAUSE);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean completes(Runnable loop, Consumer<Problem> failed) {
        try {
            loop.run();
            return true;
        } catch (RuntimeException defect) {
            Problem problem = report(defect);
            try {
                failed.accept(problem);
            } catch (RuntimeException another) {
                var _ = report(another);
            }
            return false;
        }
    }

    /** Logs the exception, unless the work was cancelled: its clients are closed then. */
    static Problem report(RuntimeException defect) {
        Thread thread = Thread.currentThread();
        if (!thread.isInterrupted()) {
            thread.getUncaughtExceptionHandler().uncaughtException(thread, defect);
        }
        return new Problem.Defect(defect.toString());
    }
}
