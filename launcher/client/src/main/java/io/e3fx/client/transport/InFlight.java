package io.e3fx.client.transport;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Sends requests concurrently, a few at a time. Stateless. */
public final class InFlight {

    /** A blocking read. */
    @FunctionalInterface
    public interface Read<T, R, E extends Exception> {
        R of(T item) throws E, InterruptedException;
    }

    private InFlight() {}

    /**
     * Runs a read for each item, and returns the results in the order of the items. The reads must have a priority
     * that the {@link RequestBudget} limits. The first failure, or an interruption, cancels the other reads.
     */
    public static <T, R, E extends Exception> List<R> map(Scheduler scheduler, List<T> items, Read<T, R, E> read)
            throws E, InterruptedException {
        if (items.size() < 2) {
            return items.isEmpty() ? List.of() : List.of(read.of(items.getFirst()));
        }
        AtomicInteger next = new AtomicInteger();
        AtomicReferenceArray<R> results = new AtomicReferenceArray<>(items.size());
        AtomicInteger unfinished = new AtomicInteger(items.size());
        CompletableFuture<Optional<Throwable>> ended = new CompletableFuture<>();
        Runnable worker = () -> {
            try {
                for (int i = next.getAndIncrement(); i < items.size() && !ended.isDone(); i = next.getAndIncrement()) {
                    results.set(i, read.of(items.get(i)));
                    if (unfinished.decrementAndGet() == 0) {
                        ended.complete(Optional.empty());
                    }
                }
            } catch (Exception | Error failure) {
                ended.complete(Optional.of(failure));
            }
        };
        List<Thread> workers = new ArrayList<>();
        try {
            while (workers.size() < Math.min(RequestBudget.MAX_REQUESTS, items.size()) && next.get() < items.size()) {
                workers.add(scheduler.start("read", worker));
            }
            while (!ended.isDone()) {
                var _ = scheduler.awaitDone(Duration.ofMinutes(1), ended);
            }
        } finally {
            ended.complete(Optional.empty());
            workers.forEach(Thread::interrupt);
        }
        Optional<Throwable> failure = ended.join();
        if (failure.isPresent()) {
            throw InFlight.<E>rethrown(failure.get());
        }
        return IntStream.range(0, items.size()).mapToObj(results::get).toList();
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // A read throws no other checked exception.
    private static <E extends Exception> E rethrown(Throwable failure) throws InterruptedException {
        return switch (failure) {
            case InterruptedException interrupted -> throw interrupted;
            case RuntimeException defect -> throw defect;
            case Error defect -> throw defect;
            default -> (E) failure;
        };
    }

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
