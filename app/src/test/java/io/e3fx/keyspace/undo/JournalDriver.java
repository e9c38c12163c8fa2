package io.e3fx.keyspace.undo;

import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.keyspace.run.LogFile;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.Job;

/** Journals and undoes writes as the app does, for tests in other packages. */
public final class JournalDriver {

    public static final Class<? extends Job> UNDO_JOB = UndoRun.class;

    private JournalDriver() {}

    public static JournaledKeys journaled(KeyAccess keys, Scheduler clock) {
        JournalLimits limits = JournalLimits.defaults();
        return new JournaledKeys(
                        keys,
                        new JournalHolder(limits, LogFile::temporary, () -> {}),
                        limits,
                        clock,
                        _ -> {},
                        new OwnWrites())
                .forChange(ChangeId.random());
    }

    public static Job undo(JournaledKeys keys) {
        JournalEntry entry = keys.journalHolder().journal().nextUndo().orElseThrow();
        return monitor ->
                new UndoRun(keys.withRetries(monitor::isCancelled), entry, Journal.Direction.UNDO).run(monitor);
    }

    /** Lets a test write through a page's keys, as the work of a change does. */
    public static KeyAccess asNewChange(KeyAccess pageKeys) {
        return ((JournaledKeys) pageKeys).forChange(ChangeId.random());
    }
}
