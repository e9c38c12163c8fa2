package io.e3fx.keyspace.run;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.run.LogRecord.Directory;
import io.e3fx.keyspace.run.LogRecord.Span;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.MutationTask;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskFailure.LogFailed;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.os.SystemError;
import io.e3fx.text.Sizes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * The one way to change many v3 keys. It writes all steps and their old values to a {@link RunLog}, and only then applies
 * them. So nothing is written if the log does not fit the disk.
 */
public final class LoggedRun {
    /** Adds the steps of a run. */
    @FunctionalInterface
    public interface Script {
        void writeTo(LoggedRun run) throws EtcdException, InterruptedException;
    }

    private static final int BLOCK_BYTES = 256 << 10;
    private static final int EDIT_OVERHEAD_BYTES = 64;
    private static final int LOOKUP_KEYS = 20_000;

    /** The space that must stay free for the outcomes of a step, including those of its undo. */
    private static final long RESERVED_STEP_BYTES = 64;

    private static final long RESERVED_BYTES = 1 << 20;

    private final RunContext context;
    private final RunLog log;
    private final MutationTask task;
    private final List<Step> block = new ArrayList<>();
    private final DeleteLoad load = new DeleteLoad();
    private long blockBytes;
    private Key lastKey = Key.EMPTY;

    private LoggedRun(RunContext context, RunLog log, MutationTask task) {
        this.context = context;
        this.log = log;
        this.task = task;
    }

    /** Runs a script, and reports to the task. The log is kept for undo if the keys are journaled. Blocks. */
    public static void run(KeyValues keys, BulkReads<?> bulk, MutationTask task, Script script) {
        if (keys instanceof RunContext.Journaled journaled) {
            new LoggedRun(journaled.runContext(), journaled.newLog(), task).run(script);
            return;
        }
        RunLog log =
                RunLog.create(LogFile.temporary(), ChangeId.random(), new TaskLabel(TaskLabel.Activity.WRITE, ""), "");
        try {
            RunContext context = new RunContext(
                    keys, bulk, InstantSource.fixed(Instant.EPOCH), RunContext.OwnRevisions.NONE, Optional.empty());
            new LoggedRun(context, log, task).run(script);
        } finally {
            log.close();
        }
    }

    private void run(Script script) {
        try {
            if (prepare(script)) {
                var _ = new PassRun(context, log, Pass.APPLY, task).run();
            } else {
                task.expect(Math.max(task.monitor().isCancelled() ? 1 : 0, stepCount()));
            }
        } finally {
            if (log.summary().changedCount() == 0 && log.open().isEmpty()) {
                log.end(RunSummary.Phase.COMPLETE);
                log.close();
            }
        }
    }

    private boolean prepare(Script script) {
        try {
            script.writeTo(this);
            writeBlock();
            log.append(new LogRecord.Prepared(task.report().left().count()));
            return !task.shouldStop();
        } catch (EtcdException failure) {
            task.fail(TaskFailure.rejected(lastKey, failure), 0);
            task.stop();
        } catch (UncheckedIOException failure) {
            task.fail(failure(log, lastKey, failure.getCause()), 0);
        } catch (CancellationException _) {
            // The task's report already says that it was stopped or cancelled.
        } catch (InterruptedException _) {
            task.interrupted();
        }
        return false;
    }

    static TaskFailure failure(RunLog log, Key key, @Nullable IOException cause) {
        String message = cause == null ? "" : SystemError.inEnglish(String.valueOf(cause.getMessage()));
        String location = folder(log);
        if (SystemError.fullDiskIn(message).isPresent()) {
            return new LogFailed(key, LogFailed.Cause.NO_SPACE, location);
        }
        return new LogFailed(
                key, LogFailed.Cause.OTHER, message.contains(location) ? message : location + ": " + message);
    }

    private static String folder(RunLog log) {
        return String.valueOf(log.file().location().getParent());
    }

    public synchronized void add(Step step) {
        lastKey = step.source();
        block.add(step);
        for (Step.Edit edit : step.edits()) {
            blockBytes += EDIT_OVERHEAD_BYTES
                    + 2L * edit.write().key().bytes().size()
                    + edit.write().value().size()
                    + edit.before().map(KeyEntry::valueBytes).orElse(0L);
        }
        if (blockBytes >= BLOCK_BYTES) {
            writeBlock();
        }
    }

    private synchronized int stepCount() {
        return log.stepCount() + block.size();
    }

    private synchronized void writeBlock() {
        if (block.isEmpty()) {
            return;
        }
        try {
            task.checkRunning();
            LogFile file = log.file();
            if (file.size() + blockBytes > RunLog.MAX_BYTES) {
                task.fail(new LogFailed(lastKey, LogFailed.Cause.TOO_LARGE, Sizes.text(RunLog.MAX_BYTES)), 0);
            } else if (file.freeBytes() < blockBytes + RESERVED_BYTES + RESERVED_STEP_BYTES * stepCount()) {
                task.fail(new LogFailed(lastKey, LogFailed.Cause.NO_SPACE, folder(log)), 0);
            }
            task.checkRunning();
            log.append(new LogRecord.Steps(block));
            block.clear();
            blockBytes = 0;
            log.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        task.monitor().logged(stepCount());
    }

    /** Makes the run report the keys that are added to a directory after the revision in {@code source}. */
    public void addEmptied(Write.DeletePrefix source) {
        log.append(new Directory(source, List.of()));
    }

    /**
     * Reads what the guarded deletes would remove, and adds a step for each key that is unchanged.
     *
     * @param forcesOneTransaction whether even {@linkplain DeleteLoad#isLarge large} directories are deleted as a whole
     */
    public void addDeletes(Iterable<Write> deletes, boolean forcesOneTransaction)
            throws EtcdException, InterruptedException {
        List<Write.DeletePrefix> prefixes = new ArrayList<>();
        Map<Key, Guard> guards = new LinkedHashMap<>();
        for (Write delete : deletes) {
            lastKey = delete.key();
            if (delete instanceof Write.DeletePrefix prefix) {
                prefixes.add(
                        prefix.isGuarded()
                                ? prefix
                                : new Write.DeletePrefix(
                                        prefix.key(),
                                        prefix.prefix(),
                                        OptionalLong.of(context.revisions().current())));
            } else {
                guards.put(delete.key(), delete.guard());
            }
            if (guards.size() == LOOKUP_KEYS) {
                addKeys(guards);
                guards.clear();
            }
        }
        addKeys(guards);
        List<Directory> directories = context.bulk().map(prefixes, prefix -> new DirectoryScan(prefix).read());
        if (load.isLarge() && !forcesOneTransaction) {
            prefixes.forEach(this::addEmptied);
        } else {
            directories.forEach(log::append);
        }
    }

    private void addKeys(Map<Key, Guard> guards) throws EtcdException, InterruptedException {
        context.revisions().readEach(List.copyOf(guards.keySet()), (key, found) -> {
            task.checkRunning();
            if (found.isPresent() && found.get().unchangedGuard().equals(guards.get(key))) {
                add(Step.of(Step.Edit.deleting(found.get())));
            } else {
                task.skip(TaskFailure.conflict(key, Optional.empty(), found.map(entry -> entry)));
            }
        });
    }

    /** Logs a directory. It needs no fixed revision, because a key that is older than the preview is as it was then. */
    private final class DirectoryScan implements Scan.Sink<KeyEntry> {
        private final Directory directory;
        private final List<Span> spans = new ArrayList<>();
        private final List<KeyEntry> page = new ArrayList<>();
        private boolean isBusy;

        DirectoryScan(Write.DeletePrefix delete) {
            directory = new Directory(delete, List.of());
        }

        Directory read() throws EtcdException, InterruptedException {
            for (KeyRange range : directory.ranges()) {
                task.checkRunning();
                var _ = context.bulk().keys().scan(new Scan(range, true, Bytes.EMPTY), this);
            }
            if (spans.isEmpty() && !isBusy) {
                task.skip(TaskFailure.gone(directory.delete().key()));
            }
            return isBusy ? directory : new Directory(directory.delete(), spans);
        }

        @Override
        public boolean wantsTtl(KeyEntry entry) {
            return false;
        }

        @Override
        public void entry(KeyEntry entry) {
            if (entry.modRevision() <= directory.revision()) {
                page.add(entry);
                load.addKey(entry.key());
                load.addValue(entry.valueBytes());
                return;
            }
            isBusy = true;
            // Added keys are counted after the run, when there may be more of them.
            if (entry.createRevision() <= directory.revision()) {
                task.skip(TaskFailure.conflict(entry.key(), Optional.empty(), Optional.of(entry)));
            }
        }

        @Override
        public void pageEnded(Scan.Page ended) {
            task.checkRunning();
            if (page.isEmpty()) {
                return;
            }
            synchronized (LoggedRun.this) {
                int from = stepCount();
                page.forEach(entry -> add(Step.of(Step.Edit.deleting(entry))));
                boolean isAdjacent = !spans.isEmpty() && spans.getLast().to() == from;
                spans.add(new Span(isAdjacent ? spans.removeLast().from() : from, stepCount()));
            }
            page.clear();
        }
    }
}
