package io.e3fx.keyspace.task;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Mutation.Group;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Applies the mutations of a task and builds its report. Progress is counted in steps. If the store has transactions, a
 * step is a group of writes, such as the move of one key; otherwise it is a single write. Thread-safe.
 */
public final class MutationTask {

    /** Further failures are only counted, because each may hold two values. */
    private static final int MAX_LISTED_FAILURES = 10_000;

    private static final long MAX_LISTED_BYTES = 16 << 20;

    private final KeyValues keys;
    private final Job.Monitor monitor;
    private final int maxInFlight;
    private final List<TaskFailure> failures = new ArrayList<>();
    private final Optional<QuotaGuard> quotaGuard;
    private KeyTally tally = KeyTally.NONE;
    private int doneCount;
    private int totalCount;
    private LeftKeys left = LeftKeys.NONE;
    private int unknownCount;
    private int writtenBeforeRound;
    private long listedBytes;
    private volatile boolean isStopped;

    public MutationTask(KeyValues keys, Job.Monitor monitor, int maxInFlight) {
        this.keys = keys;
        this.monitor = monitor;
        this.maxInFlight = maxInFlight;
        this.quotaGuard = monitor.newQuotaGuard();
    }

    /**
     * Returns whether the cluster has space for a round of transactions, and otherwise stops the task. Only the thread
     * that applies the mutation may call it.
     */
    public boolean admit(List<Mutation.Attempt> attempts, IntFunction<List<Write>> writesOfGroup) {
        if (quotaGuard.isEmpty()) {
            return true;
        }
        if (!mayHaveWrittenInLastRound()) {
            quotaGuard.get().discardLastRound();
        }
        List<List<Write>> transactions = attempts.stream()
                .map(attempt -> attempt.groups().stream()
                        .flatMap(group -> writesOfGroup.apply(group).stream())
                        .toList())
                .toList();
        try {
            Optional<TaskFailure.NearQuota> full = quotaGuard.get().check(transactions);
            full.ifPresent(failure -> fail(failure, 0));
            return full.isEmpty();
        } catch (InterruptedException _) {
            interrupted();
            return false;
        }
    }

    private synchronized boolean mayHaveWrittenInLastRound() {
        int before = writtenBeforeRound;
        writtenBeforeRound = doneCount + unknownCount;
        return writtenBeforeRound != before;
    }

    /** Whether the store is v3, where a group of writes is atomic and directories are only prefixes. */
    public boolean hasTransactions() {
        return keys.revisions().isPresent();
    }

    /**
     * Applies the groups of writes, and adds them to the task's total number of steps.
     *
     * @param onNotApplied receives each write that was not applied, and must call {@link #fail}, {@link #completeStep}
     *     or {@link #dropStep}
     */
    public void apply(List<Group> groups, Consumer<Mutation.Step> onNotApplied) {
        apply(groups, onNotApplied, _ -> {});
    }

    /**
     * Applies the groups of writes, and adds them to the task's total number of steps.
     *
     * @param applied receives the applied writes after each request
     */
    public void apply(List<Group> groups, Consumer<Mutation.Step> onNotApplied, Consumer<List<Mutation.Step>> applied) {
        Queue<Mutation.Step> written = new ConcurrentLinkedQueue<>();
        updateProgress(
                0,
                hasTransactions()
                        ? groups.size()
                        : groups.stream()
                                .mapToInt(group -> group.writes().size())
                                .sum());
        keys.apply(new Mutation(groups), maxInFlight, this::shouldStop, new Mutation.Listener() {
            @Override
            public boolean beforeRound(List<Mutation.Attempt> attempts, long sinceRevision) {
                return admit(attempts, group -> groups.get(group).writes());
            }

            @Override
            public void completed(List<Mutation.Step> results) {
                List<Mutation.Step> done = new ArrayList<>();
                results.forEach(write -> {
                    if (write.outcome() instanceof WriteOutcome.Applied) {
                        done.add(write);
                    } else {
                        onNotApplied.accept(write);
                    }
                });
                applied.accept(done);
                written.addAll(done);
                updateProgress(
                        (int) done.stream()
                                .map(Mutation.Step::groupIndex)
                                .distinct()
                                .count(),
                        0);
            }
        });
        written.stream()
                .collect(Collectors.groupingBy(
                        Mutation.Step::groupIndex, Collectors.mapping(Mutation.Step::write, Collectors.toList())))
                .values()
                .forEach(writes -> add(KeyTally.of(writes)));
    }

    private synchronized void add(KeyTally more) {
        tally = tally.plus(more);
    }

    /** Records a step that fails before anything is sent. The step still counts toward the task's total. */
    public void skip(TaskFailure failure) {
        updateProgress(0, 1);
        fail(failure);
    }

    /** Reports why a step was not done. */
    public void fail(TaskFailure failure) {
        fail(failure, 1);
    }

    /** Reports a failure that affects this many keys. */
    public synchronized void fail(TaskFailure failure, int keyCount) {
        boolean explainsTheEnd = failure.isUnknown() ? unknownCount == 0 : failure.isFatal() && !isStopped;
        if (explainsTheEnd || (failures.size() < MAX_LISTED_FAILURES && listedBytes < MAX_LISTED_BYTES)) {
            failures.add(failure);
            listedBytes += valueBytes(failure);
        }
        if (failure.isUnknown()) {
            unknownCount += keyCount;
        } else {
            left = left.plus(failure.leftAs(), keyCount);
        }
        isStopped |= failure.isFatal();
    }

    private static long valueBytes(TaskFailure failure) {
        if (!(failure instanceof TaskFailure.Unsuccessful(var _, var outcome, var wanted))) {
            return 0;
        }
        Optional<Stored> found =
                outcome instanceof WriteOutcome.Conflict conflict ? conflict.current() : Optional.empty();
        return wanted.map(Stored::valueBytes).orElse(0L)
                + found.map(Stored::valueBytes).orElse(0L);
    }

    /** Adds steps that the caller applies itself to the total. */
    public void expect(int stepCount) {
        updateProgress(0, stepCount);
    }

    /** Reports steps that the caller has applied. */
    public void complete(int stepCount, KeyTally effects) {
        add(effects);
        updateProgress(stepCount, 0);
    }

    public Job.Monitor monitor() {
        return monitor;
    }

    public void completeStep() {
        updateProgress(1, 0);
    }

    /** Removes a step from the total because other steps replace it. */
    public void dropStep() {
        updateProgress(0, -1);
    }

    /** Prevents further steps from starting. */
    public synchronized void stop() {
        isStopped = true;
    }

    /** Whether no further step should start, because of a fatal failure, a call to {@code stop()} or a cancellation. */
    public boolean shouldStop() {
        return isStopped || monitor.isCancelled();
    }

    /**
     * Throws if the task was stopped or cancelled, which aborts the current read. Reads must check for this, because
     * cancelling does not interrupt the thread. An interrupt could leave the outcome of a write unknown.
     */
    public void checkRunning() {
        if (shouldStop()) {
            throw new CancellationException();
        }
    }

    /** Stops the task after an {@link InterruptedException}, and restores the interrupt status. */
    public void interrupted() {
        Thread.currentThread().interrupt();
        stop();
    }

    /** Returns a report of the steps so far. */
    public synchronized TaskReport report() {
        TaskReport.End end = isStopped
                ? TaskReport.End.STOPPED
                : monitor.isCancelled() && doneCount < totalCount ? TaskReport.End.CANCELLED : TaskReport.End.COMPLETE;
        return new TaskReport(doneCount, totalCount, tally, failures, left, unknownCount, end);
    }

    /**
     * Returns why a write was not applied.
     *
     * @param wanted what the key should have become; absent for a delete
     */
    public static TaskFailure failure(Mutation.Step failed, Optional<Stored> wanted) {
        Key key = failed.write().key();
        WriteOutcome outcome = failed.outcome();
        if (outcome instanceof WriteOutcome.Conflict && failed.write().guard().equals(Guard.ABSENT)) {
            return new TaskFailure.Exists(key);
        }
        return outcome instanceof WriteOutcome.Rejected(var failure) && failure.is(EtcdException.Reason.NOT_FOUND)
                ? TaskFailure.conflict(key, wanted, Optional.empty())
                : new TaskFailure.Unsuccessful(key, outcome, wanted);
    }

    private synchronized void updateProgress(int moreDone, int moreSteps) {
        doneCount += moreDone;
        totalCount += moreSteps;
        monitor.progress(doneCount, totalCount);
    }
}
