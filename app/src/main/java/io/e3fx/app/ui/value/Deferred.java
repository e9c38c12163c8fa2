package io.e3fx.app.ui.value;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A background computation that a command can complete at once if it needs the result. Confined to the FX thread. */
final class Deferred {

    private final Latest latest;
    private Optional<Runnable> pending = Optional.empty();

    Deferred(Background background) {
        latest = new Latest(background);
    }

    /** Replaces the pending computation. The work may run twice, so it must have no side effects. */
    <T> void run(Duration debounce, Supplier<T> work, Consumer<T> done) {
        pending = Optional.of(() -> done.accept(work.get()));
        latest.run(debounce, work::get, result -> {
            pending = Optional.empty();
            done.accept(result);
        });
    }

    boolean isPending() {
        return pending.isPresent();
    }

    /** Completes the pending computation, if any, on this thread. */
    void finish() {
        Optional<Runnable> rest = pending;
        cancel();
        rest.ifPresent(Runnable::run);
    }

    void cancel() {
        pending = Optional.empty();
        latest.cancel();
    }
}
