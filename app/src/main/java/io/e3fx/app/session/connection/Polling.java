package io.e3fx.app.session.connection;

import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Retries;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.util.function.Consumer;

/** Keeps periodic work running after an unexpected exception. The exception is logged and reported as a failure. */
public final class Polling {

    private static final Duration RESTART_PAUSE = Duration.ofSeconds(3);

    private Polling() {}

    /**
     * Runs one poll. An unexpected exception is converted to an {@link EtcdException}, so that the caller still
     * schedules the next poll.
     */
    public static <T> T read(Retries.Call<T> round) throws EtcdException, InterruptedException {
        try {
            return round.call();
        } catch (RuntimeException defect) {
            throw report(defect);
        }
    }

    /** Runs a loop until it returns or the thread is interrupted, and restarts it after each exception. */
    public static void supervise(Scheduler scheduler, Runnable loop, Consumer<EtcdException> failed) {
        try {
            while (!completes(loop, failed)) {
                scheduler.sleep(RESTART_PAUSE);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean completes(Runnable loop, Consumer<EtcdException> failed) {
        try {
            loop.run();
            return true;
        } catch (RuntimeException defect) {
            EtcdException failure = report(defect);
            try {
                failed.accept(failure);
            } catch (RuntimeException another) {
                var _ = report(another);
            }
            return false;
        }
    }

    /**
     * Logs an unexpected exception and converts it to an {@code EtcdException}. Logs nothing if the work was cancelled,
     * because its clients are then closed and exceptions are expected.
     */
    public static EtcdException report(RuntimeException defect) {
        Thread thread = Thread.currentThread();
        if (!thread.isInterrupted()) {
            thread.getUncaughtExceptionHandler().uncaughtException(thread, defect);
        }
        return new ClientException(Reason.INTERNAL, defect.toString());
    }
}
