package io.e3fx.app.session.connection;

import io.e3fx.client.DefectException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Retries;
import io.e3fx.client.transport.Defects;
import io.e3fx.client.transport.Scheduler;
import java.util.function.Consumer;

/** Keeps periodic work running after an unexpected exception or error, which is logged and reported as a failure. */
public final class Polling {

    private Polling() {}

    /**
     * Runs one poll. An unexpected exception is converted to an {@link EtcdException}, so that the caller still
     * schedules the next poll.
     */
    public static <T> T read(Retries.Call<T> round) throws EtcdException, InterruptedException {
        try {
            return round.call();
        } catch (RuntimeException | Error defect) {
            Defects.report(defect);
            throw DefectException.inRead(defect);
        }
    }

    /** Runs a loop until it returns or the thread is interrupted, and restarts it after each exception. */
    public static void supervise(Scheduler scheduler, Runnable loop, Consumer<EtcdException> failed) {
        Defects.supervise(scheduler, loop::run, defect -> failed.accept(DefectException.inRead(defect)));
    }
}
