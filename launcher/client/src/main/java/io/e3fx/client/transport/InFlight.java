package io.e3fx.client.transport;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends requests concurrently, a few at a time. Stateless. */
public final class InFlight {

    private InFlight() {}

    /**
     * Starts a request for each item, in order, until all have started or a stop is requested. Then waits for the
     * requests in flight. If a request throws, no more are started, and the exception is rethrown as a cause.
     */
    public static <T> void each(
            Scheduler scheduler, List<T> items, int maxInFlight, BooleanSupplier isStopped, Consumer<? super T> send) {
        AtomicInteger next = new AtomicInteger();
        AtomicReference<@Nullable Throwable> defect = new AtomicReference<>();
        try (ExecutorService executor = scheduler.executor("operation")) {
            for (int worker = 0; worker < Math.min(maxInFlight, items.size()); worker++) {
                executor.execute(() -> {
                    int i = next.getAndIncrement();
                    try {
                        while (i < items.size() && defect.get() == null && !isStopped.getAsBoolean()) {
                            send.accept(items.get(i));
                            i = next.getAndIncrement();
                        }
                    } catch (RuntimeException | Error thrown) {
                        defect.compareAndSet(null, thrown);
                    }
                });
            }
        }
        if (defect.get() != null) {
            throw new IllegalStateException("a request ended unexpectedly", defect.get());
        }
    }
}
