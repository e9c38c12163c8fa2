package io.e3fx.launcher.experiment;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Provides one run of an experiment with its clock, its event listener and a way to cancel it. Only {@link #cancel} may
 * be called from other threads.
 */
final class Progress {

    /**
     * Thrown to end a cancelled experiment. Cancellation does not interrupt the thread, because that could leave a
     * member half wiped.
     */
    static final class CancelledException extends Exception {}

    private final Consumer<ExperimentEvent> listener;
    private final CountDownLatch cancelled = new CountDownLatch(1);
    private final long startNanos = System.nanoTime();
    private boolean isAsExpected = true;

    Progress(Consumer<ExperimentEvent> listener) {
        this.listener = listener;
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    Duration since(Duration earlier) {
        return elapsed().minus(earlier);
    }

    void actionStarted(ExperimentEvent.Action action, String member) {
        listener.accept(new ExperimentEvent.ActionStarted(elapsed(), action, member));
    }

    void holding(Duration remaining) {
        listener.accept(new ExperimentEvent.Holding(elapsed(), remaining));
    }

    void observed(Observation observation, boolean isExpected) {
        isAsExpected &= isExpected;
        listener.accept(new ExperimentEvent.Observed(elapsed(), observation, isExpected));
    }

    boolean isAsExpected() {
        return isAsExpected;
    }

    void cancel() {
        cancelled.countDown();
    }

    void checkCancelled() throws CancelledException, InterruptedException {
        pause(Duration.ZERO);
    }

    void pause(Duration time) throws CancelledException, InterruptedException {
        if (cancelled.await(time.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new CancelledException();
        }
    }
}
