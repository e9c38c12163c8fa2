package io.e3fx.client.transport;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Sends requests concurrently, a few at a time. Stateless. */
public final class InFlight {

    private InFlight() {}

    /**
     * Starts a request for each item, in order, until all have started or a stop is requested. Then waits for the
     * requests in flight.
     */
    public static <T> void each(
            Scheduler scheduler, List<T> items, int maxInFlight, BooleanSupplier isStopped, Consumer<? super T> send) {
        AtomicInteger next = new AtomicInteger();
        try (ExecutorService executor = scheduler.executor("operation")) {
            for (int worker = 0; worker < Math.min(maxInFlight, items.size()); worker++) {
                executor.execute(() -> {
                    int i = next.getAndIncrement();
                    while (i < items.size() && !isStopped.getAsBoolean()) {
                        send.accept(items.get(i));
                        i = next.getAndIncrement();
                    }
                });
            }
        }
    }
}
