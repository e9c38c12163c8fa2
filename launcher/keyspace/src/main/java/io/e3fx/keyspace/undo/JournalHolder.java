package io.e3fx.keyspace.undo;

import io.e3fx.keyspace.run.LogFile;
import io.e3fx.keyspace.run.LogStore;
import io.e3fx.keyspace.run.RunLog;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.TaskLabel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Holds the journal of a session and notifies a listener of updates. Thread-safe. */
public final class JournalHolder {

    private final Runnable onChange;
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong groups = new AtomicLong(1);
    private final LogStore store;
    private final JournalLimits limits;

    /** The open logs, including those that have no entry yet. */
    private final Set<RunLog> logs = ConcurrentHashMap.newKeySet();

    private volatile Journal journal;
    private volatile boolean isClosing;

    /**
     * Starts with an empty journal.
     *
     * @param onChange called after each update, on the updating thread
     */
    public JournalHolder(JournalLimits limits, LogStore store, Runnable onChange) {
        this.store = store;
        this.limits = limits;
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

    RunLog newLog(long number, ChangeId change, TaskLabel label) {
        RunLog log = RunLog.create(store.create(), change, label, store.addresses());
        track(number, log);
        return log;
    }

    /**
     * Adds the runs that an earlier tab or process has left unfinished. They still have to be settled. Blocks.
     *
     * @param isForOtherTab see {@link LogStore#claimUnfinished}
     * @param unreadable receives each file that cannot be used; it is left in place
     */
    public void recover(Predicate<String> isForOtherTab, BiConsumer<Path, IOException> unreadable) {
        for (LogFile file : store.claimUnfinished(isForOtherTab)) {
            try {
                RunLog log = RunLog.recover(file);
                long number = nextNumber();
                track(number, log);
                update(now -> now.record(new LoggedEntry(number, log, log.summary())));
            } catch (IOException failure) {
                file.close();
                unreadable.accept(file.location(), failure);
            }
        }
        if (isClosing) {
            close();
        }
    }

    private void track(long number, RunLog log) {
        logs.add(log);
        log.onChange(summary -> {
            LoggedEntry entry = new LoggedEntry(number, log, summary);
            if (entry.isVoid()) {
                remove(entry);
            } else if (logs.contains(log)) {
                update(now -> now.record(entry));
            }
        });
    }

    /** Removes an entry. Its file stays if the run is unfinished. Blocks. */
    void remove(LoggedEntry entry) {
        close(entry.log());
        update(now -> now.without(entry.number()));
    }

    void update(UnaryOperator<Journal> step) {
        List<LoggedEntry> evicted;
        synchronized (numbers) {
            Journal next = step.apply(journal);
            evicted = journal.logged().stream()
                    .filter(entry -> next.entry(entry.number()).isEmpty())
                    .toList();
            journal = next;
        }
        evicted.forEach(entry -> close(entry.log()));
        onChange.run();
    }

    /**
     * Prepares for a {@link #takeOver}. Does not block. An unfinished run is not passed on, but recovered from its file.
     *
     * @return closes the unfinished runs, and blocks
     */
    public Runnable handOver() {
        isClosing = true;
        Set<RunLog> finished = journal.logged().stream()
                .map(LoggedEntry::log)
                .filter(log -> !log.summary().isUnfinished())
                .collect(Collectors.toSet());
        List<RunLog> unfinished =
                logs.stream().filter(log -> !finished.contains(log)).toList();
        for (RunLog log : unfinished) {
            log.abandon();
            logs.remove(log);
        }
        return () -> unfinished.forEach(RunLog::close);
    }

    /** Numbers the new entries after those of a holder that this one may take over. Must precede all writes. */
    public void follow(JournalHolder earlier) {
        numbers.set(earlier.numbers.get());
    }

    /** Moves the entries of a holder that has been {@linkplain #handOver handed over} to this one. Does not block. */
    public void takeOver(JournalHolder earlier) {
        Journal taken;
        synchronized (earlier.numbers) {
            taken = earlier.journal;
            earlier.journal = Journal.empty(limits);
        }
        for (LoggedEntry entry : taken.logged()) {
            if (earlier.logs.remove(entry.log())) {
                track(entry.number(), entry.log());
            } else {
                taken = taken.without(entry.number());
            }
        }
        update(taken::followedBy);
    }

    /** Announces {@link #close}, so that the runs that are cancelled for it stay unfinished. Does not block. */
    public void abandon() {
        isClosing = true;
        logs.forEach(RunLog::abandon);
    }

    /** Deletes the files of all finished runs. Blocks. */
    public void close() {
        logs.forEach(this::close);
    }

    private void close(RunLog log) {
        logs.remove(log);
        log.close();
    }
}
