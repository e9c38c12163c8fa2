package io.e3fx.keyspace.task;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Mutation.Group;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.WriteOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Applies the mutations of a task and builds its report. Progress is counted in steps. If the store has transactions, a
 * step is a group of writes, such as the move of one key; otherwise it is a single write. Thread-safe.
 */
public final class MutationTask {

    private final KeyValues keys;
    private final Job.Monitor monitor;
    private final int maxInFlight;
    private final List<TaskFailure> failures = new ArrayList<>();
    private final Map<Key, Integer> keyCounts = new ConcurrentHashMap<>();
    private KeyTally tally = KeyTally.NONE;
    private int doneCount;
    private int totalCount;
    private volatile boolean isStopped;

    public MutationTask(KeyValues keys, Job.Monitor monitor, int maxInFlight) {
        this.keys = keys;
        this.monitor = monitor;
        this.maxInFlight = maxInFlight;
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
        apply(groups, Map.of(), onNotApplied);
    }

    /**
     * Applies the groups of writes, and adds them to the task's total number of steps.
     *
     * @param treeKeyCounts the number of keys to report for each deleted directory
     */
    public void apply(List<Group> groups, Map<Key, Integer> treeKeyCounts, Consumer<Mutation.Step> onNotApplied) {
        apply(groups, treeKeyCounts, onNotApplied, _ -> {});
    }

    /**
     * Applies the groups of writes, and adds them to the task's total number of steps.
     *
     * @param applied receives the applied writes after each request
     */
    public void apply(
            List<Group> groups,
            Map<Key, Integer> treeKeyCounts,
            Consumer<Mutation.Step> onNotApplied,
            Consumer<List<Mutation.Step>> applied) {
        keyCounts.putAll(treeKeyCounts);
        Queue<Mutation.Step> written = new ConcurrentLinkedQueue<>();
        updateProgress(
                0,
                hasTransactions()
                        ? groups.size()
                        : groups.stream()
                                .mapToInt(group -> group.writes().size())
                                .sum());
        keys.apply(new Mutation(groups), maxInFlight, this::shouldStop, results -> {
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
        });
        written.stream()
                .collect(Collectors.groupingBy(
                        Mutation.Step::groupIndex, Collectors.mapping(Mutation.Step::write, Collectors.toList())))
                .values()
                .forEach(writes -> add(KeyTally.of(writes, treeKeyCounts)));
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
    public synchronized void fail(TaskFailure failure) {
        failures.add(failure);
        isStopped |= failure.isFatal();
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

    /** Returns a report of the steps so far. */
    public synchronized TaskReport report() {
        TaskReport.End end = isStopped
                ? TaskReport.End.STOPPED
                : monitor.isCancelled() && doneCount < totalCount ? TaskReport.End.CANCELLED : TaskReport.End.COMPLETE;
        return new TaskReport(
                doneCount,
                totalCount,
                tally,
                failures,
                keyCount(failure -> !failure.isUnknown()),
                keyCount(TaskFailure::isUnknown),
                end);
    }

    private synchronized int keyCount(Predicate<TaskFailure> isCounted) {
        return failures.stream()
                .filter(isCounted)
                .mapToInt(failure -> Math.max(1, keyCounts.getOrDefault(failure.key(), 1)))
                .sum();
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
