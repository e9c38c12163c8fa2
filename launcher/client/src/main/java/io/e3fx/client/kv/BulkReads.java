package io.e3fx.client.kv;

import io.e3fx.client.transport.InFlight;
import io.e3fx.client.transport.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs the many reads of one task, so that they do not cost a round trip each. Thread-safe.
 *
 * @param keys the view to read from; its requests wait for the connection's budget
 * @param threads absent if no budget limits that view, so that the reads must run one at a time
 */
public record BulkReads<K extends KeyValues>(K keys, Optional<Scheduler> threads) {

    /** Returns the results in the order of the items. The first failure cancels the other reads. Blocks. */
    public <T, R, E extends Exception> List<R> map(List<T> items, InFlight.Read<T, R, E> read)
            throws E, InterruptedException {
        if (threads.isPresent()) {
            return InFlight.map(threads.get(), items, read);
        }
        List<R> results = new ArrayList<>();
        for (T item : items) {
            results.add(read.of(item));
        }
        return results;
    }

    /** Returns a copy that reads from a decorator of {@link #keys}. */
    public BulkReads<K> through(K decorator) {
        return new BulkReads<>(decorator, threads);
    }
}
