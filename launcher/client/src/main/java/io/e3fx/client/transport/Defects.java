package io.e3fx.client.transport;

import java.time.Duration;
import java.util.function.Consumer;

/** Keeps a thread alive after an unexpected exception or error, such as a {@link LinkageError}. Stateless. */
public final class Defects {

    private static final Duration RESTART_PAUSE = Duration.ofSeconds(3);

    @FunctionalInterface
    public interface Loop {
        void run() throws InterruptedException;
    }

    private Defects() {}

    /**
     * Passes the defect to the thread's uncaught exception handler. Does nothing if the work was cancelled, because its
     * clients are then closed and exceptions are expected.
     */
    public static void report(Throwable defect) {
        Thread thread = Thread.currentThread();
        if (!thread.isInterrupted()) {
            thread.getUncaughtExceptionHandler().uncaughtException(thread, defect);
        }
    }

    /** Runs a loop until it returns or the thread is interrupted. Reports each defect, and then restarts the loop. */
    public static void supervise(Scheduler scheduler, Loop loop, Consumer<Throwable> failed) {
        try {
            while (!completes(loop, failed)) {
                scheduler.sleep(RESTART_PAUSE);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean completes(Loop loop, Consumer<Throwable> failed) throws InterruptedException {
        try {
            loop.run();
            return true;
        } catch (RuntimeException | Error defect) {
            report(defect);
            try {
                failed.accept(defect);
            } catch (RuntimeException | Error another) {
                report(another);
            }
            return false;
        }
    }
}
