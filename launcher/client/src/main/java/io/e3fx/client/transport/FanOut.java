package io.e3fx.client.transport;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** Polls members concurrently, so that the timeouts of unreachable members do not add up. */
public final class FanOut {

    /** Polls one member. Must return a result even if the member does not respond. */
    @FunctionalInterface
    public interface Poll<M, T> {
        T of(M member) throws InterruptedException;
    }

    private FanOut() {}

    /**
     * Polls each member on its own thread, and returns the results in the order of the members. Interruption cancels
     * the requests.
     */
    public static <M, T> List<T> poll(Scheduler scheduler, List<M> members, Poll<M, T> poll)
            throws InterruptedException {
        try (ExecutorService threads = scheduler.executor("fan-out")) {
            return poll(threads, members, poll);
        }
    }

    /** Polls on the given executor. A shutdown of the executor is treated as an interruption. */
    public static <M, T> List<T> poll(ExecutorService executor, List<M> members, Poll<M, T> poll)
            throws InterruptedException {
        List<Callable<T>> requests = members.stream()
                .<Callable<T>>map(member -> () -> poll.of(member))
                .toList();
        List<T> results = new ArrayList<>();
        try {
            for (Future<T> result : executor.invokeAll(requests)) {
                results.add(result.get());
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof InterruptedException interrupted) {
                throw interrupted;
            }
            throw new IllegalStateException("cannot poll a member", e);
        }
        return results;
    }
}
