package io.e3fx.keyspace.undo;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** Holds the journal of a session and notifies a listener of updates. Thread-safe. */
public final class JournalHolder {

    private final Runnable changed;
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong groups = new AtomicLong(1);
    private volatile Journal journal;

    /**
     * Starts with an empty journal.
     *
     * @param changed called after each update, on the updating thread
     */
    public JournalHolder(JournalLimits limits, Runnable changed) {
        this.journal = Journal.empty(limits);
        this.changed = changed;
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
    long nextGroups(int count) {
        return groups.getAndAdd(count);
    }

    void update(UnaryOperator<Journal> step) {
        synchronized (numbers) {
            journal = step.apply(journal);
        }
        changed.run();
    }
}
