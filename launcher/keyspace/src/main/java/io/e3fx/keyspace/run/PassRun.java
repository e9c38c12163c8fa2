package io.e3fx.keyspace.run;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Mutation;
import io.e3fx.keyspace.run.LogRecord.Directory;
import io.e3fx.keyspace.run.RunSummary.Phase;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.MutationTask;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.task.UndoRejection;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;

/**
 * One pass over a {@link RunLog}: it applies, continues, undoes or redoes the run, batch by batch. Single use.
 *
 * <p>A transaction without a response stays open until {@link Settlement} has found its outcome. One that was not
 * applied is checked again around each later pass, because it can still arrive. Undo takes a key for unchanged if this
 * tab's undo or redo wrote it last, with the expected value and lease.
 */
public final class PassRun {
    /**
     * A batch is full once it is too large to be tried as one transaction. So a change is never split if the cluster can
     * apply it atomically.
     */
    private static final int BATCH_WRITES = Mutation.MAX_ATOMIC_OPS;

    /** Limits the old and new values in memory. */
    private static final long BATCH_BYTES = 3 * Mutation.MAX_ATOMIC_BYTES;

    private final RunContext context;
    private final RunLog log;
    private final Pass pass;
    private final MutationTask task;

    /** Whether a transaction of an earlier pass has arrived, which the task has not counted, or taken for conflicts. */
    private boolean hasLateArrival;

    PassRun(RunContext context, RunLog log, Pass pass, MutationTask task) {
        this.context = context;
        this.log = log;
        this.pass = pass;
        this.task = task;
    }

    /** Returns the job that runs a further pass, after settling what is open. */
    public static Job of(RunContext context, RunLog log, Pass pass) {
        return monitor -> {
            MutationTask task = new MutationTask(context.keys(), monitor, 1);
            PassRun run = new PassRun(context, log, pass, task);
            RunSummary before = log.summary();
            if (!run.settle()) {
                return task.report();
            }
            run.hasLateArrival = log.summary().count(pass.applied()::equals) > before.count(pass.applied()::equals);
            return run.run();
        };
    }

    private boolean settle() {
        attempt(() -> {
            if (pass == Pass.APPLY) {
                // A continued task is still one change, which an undo or a restore takes back as a whole.
                context.written().ifPresent(log::collectDone);
            }
            if (new Settlement(context, log).run(!log.needsProof()) != Evidence.CONFIRMED) {
                task.fail(new TaskFailure.OtherHistory(log.firstKey()), 0);
            }
            return true;
        });
        return task.report().end() == TaskReport.End.COMPLETE;
    }

    TaskReport run() {
        log.append(new LogRecord.Begun(pass, context.clock().instant()));
        log.publish();
        Batches batches = new Batches(context, log, pass, task);
        Phase end = Phase.INTERRUPTED;
        int rejectedCount = 0;
        int pendingCount = 0;
        try {
            boolean isSettled = attempt(() -> {
                sendAll(batches);
                if (task.shouldStop()) {
                    return false;
                }
                hasLateArrival |= new Settlement(context, log).settleOpen();
                return true;
            });
            if (!isSettled) {
                rejectedCount = batches.doubtfulCount();
                pendingCount = batches.doubtfulPendingCount();
            }
            end = switch (task.report().end()) {
                case COMPLETE -> Phase.COMPLETE;
                case CANCELLED -> Phase.CANCELLED;
                case STOPPED, UNKNOWN -> Phase.INTERRUPTED;
            };
            if (rejectedCount + pendingCount > 0) {
                end = Phase.UNSETTLED;
            }
        } finally {
            log.end(end);
        }
        if (end == Phase.UNSETTLED) {
            return withUnknown(task.report(), rejectedCount, pendingCount);
        }
        return hasLateArrival && end == Phase.COMPLETE ? log.summary().report() : task.report();
    }

    /** Returns the report with some of its conflicts and its unsent steps as unknown outcomes. */
    private static TaskReport withUnknown(TaskReport report, int rejectedCount, int pendingCount) {
        return new TaskReport(
                report.doneCount(),
                report.totalCount(),
                report.applied(),
                report.failures().stream()
                        .filter(failure -> !failure.isConflict() && !(failure instanceof TaskFailure.Exists))
                        .toList(),
                report.left().withoutDoubtful(rejectedCount),
                report.unknownCount() + rejectedCount + pendingCount,
                report.end());
    }

    private void sendAll(Batches batches) throws EtcdException, InterruptedException {
        BitSet steps = new BitSet();
        IntStream.range(0, log.stepCount())
                .filter(step -> pass.takes(log.state(step)))
                .forEach(steps::set);
        if (pass != Pass.APPLY) {
            IntStream.range(0, log.stepCount())
                    .filter(step -> log.state(step) == StepState.UNPROVABLE)
                    .forEach(step -> task.skip(
                            new TaskFailure.Impossible(log.step(step).source(), UndoRejection.OUTCOME_UNKNOWN)));
            task.expect(steps.cardinality());
            // In a move, a step's target may be the source of an earlier step, so undo goes backward.
            IntStream backward =
                    IntStream.iterate(steps.length() - 1, step -> step >= 0, step -> steps.previousSetBit(step - 1));
            send(pass == Pass.UNDO ? backward : steps.stream(), batches);
            return;
        }
        IntStream.range(0, log.stepCount())
                .filter(step -> log.grantedLease(step) != 0)
                .forEach(step -> batches.shareLease(step, log.step(step)));
        List<Integer> whole = new ArrayList<>();
        List<Directory> keyByKey = new ArrayList<>();
        for (int index = 0; index < log.directories().size(); index++) {
            Directory directory = log.directories().get(index);
            if (directory.stepCount() > 0 && directory.steps().allMatch(steps::get)) {
                whole.add(~index);
                directory.steps().forEach(steps::clear);
            } else {
                keyByKey.add(directory);
            }
        }
        task.expect(steps.cardinality() + whole.size());
        send(IntStream.concat(steps.stream(), whole.stream().mapToInt(unit -> unit)), batches);

        steps.clear();
        for (Directory busy : batches.busyDirectories()) {
            keyByKey.add(busy);
            busy.steps().forEach(steps::set);
            task.expect(busy.stepCount() - 1);
        }
        send(steps.stream(), batches);
        new DirectoryChecks(context, log).reportAdded(keyByKey, task);
    }

    private void send(IntStream units, Batches batches) throws EtcdException, InterruptedException {
        PrimitiveIterator.OfInt next = units.iterator();
        while (next.hasNext() && !task.shouldStop()) {
            List<Unit> batch = new ArrayList<>();
            long bytes = 0;
            for (int writes = 0; next.hasNext() && writes <= BATCH_WRITES && bytes <= BATCH_BYTES; ) {
                Unit unit = Unit.of(log, pass, next.nextInt());
                batch.add(unit);
                for (Step.Edit edit : unit.edits()) {
                    writes++;
                    bytes += edit.write().key().bytes().size()
                            + edit.write().value().size()
                            + edit.before().map(KeyEntry::valueBytes).orElse(0L);
                }
            }
            batches.send(batch);
        }
    }

    /** Runs a part of the pass. A failure stops the task, and gives false. */
    private boolean attempt(Retries.Call<Boolean> part) {
        try {
            return part.call();
        } catch (EtcdException failure) {
            task.fail(TaskFailure.rejected(log.firstKey(), failure), 0);
        } catch (UncheckedIOException failure) {
            task.fail(LoggedRun.failure(log, log.firstKey(), failure.getCause()), 0);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        task.stop();
        return false;
    }
}
