package io.e3fx.app.ui;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Retries;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;

/**
 * Repeats a read while its page is on screen. Each repetition is called a round, and rounds never overlap. If a round
 * fails, the previous value is kept. Confined to the FX thread.
 */
public final class Poll<T> implements AutoCloseable {

    private static final Duration DUE_CHECK_INTERVAL = Duration.ofSeconds(1);

    private final Scheduler clock;
    private final Latest latest;
    private final UnaryOperator<Duration> pause;
    private final Supplier<Retries.Call<T>> round;
    private final BooleanProperty active = new SimpleBooleanProperty();
    private final ObjectProperty<Optional<T>> value = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Optional<EtcdException>> failure = new SimpleObjectProperty<>(Optional.empty());
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private BooleanSupplier isDue = () -> true;
    private boolean isClosed;

    /**
     * Creates an inactive poll.
     *
     * @param pause computes the delay before the next read from the duration of the last one
     * @param round supplies each blocking read; called on the FX thread
     */
    public Poll(Background background, UnaryOperator<Duration> pause, Supplier<Retries.Call<T>> round) {
        this.clock = background.scheduler();
        this.latest = new Latest(background);
        this.pause = pause;
        this.round = round;
        active.subscribe((_, isActive) -> {
            if (isActive) {
                refresh();
            } else {
                latest.cancel();
                waiting.clear();
            }
        });
    }

    /** Makes each repetition wait for this condition too. It is evaluated on the FX thread. */
    public void repeatOnlyWhen(BooleanSupplier condition) {
        isDue = condition;
    }

    /** Whether to poll. A view binds it to {@link Nodes#onScreen}. */
    public BooleanProperty activeProperty() {
        return active;
    }

    /** The result of the last successful round. */
    public ReadOnlyObjectProperty<Optional<T>> valueProperty() {
        return value;
    }

    /** The failure of the last round, if it failed. */
    public ReadOnlyObjectProperty<Optional<EtcdException>> failureProperty() {
        return failure;
    }

    /**
     * Reads now, even if polling is inactive. Discards any read in flight, because its result may not reflect a write
     * that was just made.
     */
    public void refresh() {
        if (isClosed) {
            return;
        }
        Retries.Call<T> read = round.get();
        long startNanos = clock.nanoTime();
        latest.request(
                read,
                found -> finish(Optional.of(found), Optional.empty(), startNanos),
                problem -> finish(value.get(), Optional.of(problem), startNanos));
    }

    /**
     * Reads now, then runs the action even if the read failed. Skips the action if the page was hidden during the read.
     */
    public void refresh(Runnable then) {
        waiting.add(then);
        refresh();
    }

    /** Reads now if the last round failed because of an outage, which has ended. */
    public void recover() {
        if (active.get() && failure.get().filter(EtcdException::isTransient).isPresent()) {
            refresh();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        latest.cancel();
    }

    private void repeatAfter(Duration delay) {
        latest.run(delay, () -> true, _ -> {
            if (isDue.getAsBoolean()) {
                refresh();
            } else {
                repeatAfter(DUE_CHECK_INTERVAL);
            }
        });
    }

    private void finish(Optional<T> found, Optional<EtcdException> problem, long startNanos) {
        try {
            failure.set(problem);
            value.set(found);
        } finally {
            // An error in a listener must not end the poll.
            if (active.get() && !isClosed) {
                repeatAfter(pause.apply(Duration.ofNanos(clock.nanoTime() - startNanos)));
            }
        }
        for (int count = waiting.size(); count > 0 && !waiting.isEmpty(); count--) {
            waiting.remove().run();
        }
    }
}
