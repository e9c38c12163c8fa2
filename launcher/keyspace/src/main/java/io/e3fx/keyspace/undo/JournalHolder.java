package io.e3fx.keyspace.undo;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** Holds the journal of a session and notifies a listener of updates. Thread-safe. */
public final class JournalHolder {

    private final Runnable onChange;
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong groups = new AtomicLong(1);
    private volatile Journal journal;

    /**
     * Starts with an empty journal.
     *
     * @param onChange called after each update, on the updating thread
     */
    public JournalHolder(JournalLimits limits, Runnable onChange) {
        this.journal = Journal.empty(limits);
        this.onChange = onChange;
    }

    public Journal journal() {
        return journal;
    }

    long nextNumber() {
        return numbers.incrementAndGet();
    }

    /**
     * Reserves {@code count} consecutive group numbers and returns the first. Changes with the same group number are
     * undone together.
     */
    long reserveGroups(int count) {
        return groups.getAndAdd(count);
    }

    void update(UnaryOperator<Journal> step) {
        synchronized (numbers) {
            journal = step.apply(journal);
        }
        onChange.run();
    }
}
