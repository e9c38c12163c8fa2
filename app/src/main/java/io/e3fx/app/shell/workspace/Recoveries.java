package io.e3fx.app.shell.workspace;

import io.e3fx.client.EtcdException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Notifies panes that an outage has ended. Confined to the FX thread, except for {@link #readStarted}. */
final class Recoveries {

    private final List<Runnable> listeners = new ArrayList<>();
    private final AtomicLong count = new AtomicLong();
    private final BooleanSupplier isConnected;

    Recoveries(BooleanSupplier isConnected) {
        this.isConnected = isConnected;
    }

    void add(Runnable listener) {
        listeners.add(listener);
    }

    void clear() {
        listeners.clear();
    }

    void announce() {
        count.incrementAndGet();
        listeners.forEach(Runnable::run);
    }

    /**
     * Returns the receiver of the read's failure. A read that was in flight during a recovery has missed it, so the
     * panes are notified again. Their retries start after the recovery, and therefore cannot loop.
     */
    Consumer<EtcdException> readStarted() {
        long atStart = count.get();
        return failure -> {
            boolean hasMissedRecovery = count.get() > atStart && isConnected.getAsBoolean();
            if (hasMissedRecovery && failure.isTransient()) {
                listeners.forEach(Runnable::run);
            }
        };
    }
}
