package io.e3fx.app.session.changes;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A change whose record has begun. It takes the result on any thread, and neither blocks nor fails then. Thread-safe. */
public final class OpenChange implements Consumer<ChangeResult> {

    /** A disk that hangs must not block a write. */
    private static final Duration MAX_WAIT = Duration.ofMillis(500);

    private final CountDownLatch begun;
    private final Consumer<ChangeResult> complete;

    OpenChange(CountDownLatch begun, Consumer<ChangeResult> complete) {
        this.begun = begun;
        this.complete = complete;
    }

    /** Returns a change that has no file to wait for. */
    public static OpenChange unstored(Consumer<ChangeResult> complete) {
        return new OpenChange(new CountDownLatch(0), complete);
    }

    /** Waits until the begun record is in its file, or cannot be written, but only for a moment. */
    public void awaitBegun() throws InterruptedException {
        var _ = begun.await(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void accept(ChangeResult result) {
        complete.accept(result);
    }
}
