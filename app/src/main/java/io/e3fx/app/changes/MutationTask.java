package io.e3fx.app.changes;

import io.e3fx.app.session.GroupWrite;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.WriteResult;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Mutation;
import io.e3fx.launcher.client.Mutation.Group;
import io.e3fx.launcher.client.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Applies the mutations of a task and keeps its report. With transactions a step is a group, such as one moved key, and
 * directories are not counted; without them it is a write. Thread-safe.
 */
public final class MutationTask {

    private final KeyAccess keys;
    private final Job.Monitor monitor;
    private final int maxInFlight;
    private final List<TaskFailure> failures = new ArrayList<>();
    private final Map<Key, Integer> keyCounts = new ConcurrentHashMap<>();
    private KeyTally tally = KeyTally.NONE;
    private int doneCount;
    private int totalCount;
    private volatile boolean isStopped;

    public MutationTask(KeyAccess keys, Job.Monitor monitor, int maxInFlight) {
        this.keys = keys;
        this.monitor = monitor;
        this.maxInFlight = maxInFlight;
    }

    /** Whether groups are atomic and directories are only prefixes. */
    public boolean hasTransactions() {
        return keys.revisions().isPresent();
    }

    /**
     * Adds the groups as steps and applies them.
     *
     * @param notDone receives each write that was not applied, and calls {@link #fail}, {@link #done} or {@link #drop}
     */
    public void apply(List<Group> groups, Consumer<GroupWrite> notDone) {
        apply(groups, Map.of(), notDone);
    }

    /** Adds and applies the groups, counting each deleted directory as the given number of keys in the report. */
    public void apply(List<Group> groups, Map<Key, Integer> treeKeyCounts, Consumer<GroupWrite> notDone) {
        apply(groups, treeKeyCounts, notDone, _ -> {});
    }

    void apply(
            List<Group> groups,
            Map<Key, Integer> treeKeyCounts,
            Consumer<GroupWrite> notDone,
            Consumer<List<GroupWrite>> applied) {
        keyCounts.putAll(treeKeyCounts);
        Queue<GroupWrite> written = new ConcurrentLinkedQueue<>();
        boolean isAtomic = hasTransactions();
        count(
                0,
                groups.stream()
                        .mapToInt(group -> !isAtomic ? group.writes().size() : group.isImpliedByKeys() ? 0 : 1)
                        .sum());
        keys.apply(new Mutation(groups), maxInFlight, this::isOver, results -> {
            List<GroupWrite> done = new ArrayList<>();
            results.forEach(write -> {
                if (write.result() instanceof WriteResult.Done) {
                    done.add(write);
                } else {
                    notDone.accept(write);
                }
            });
            applied.accept(done);
            written.addAll(done);
            count((int) done.stream().map(GroupWrite::groupIndex).distinct().count(), 0);
        });
        written.stream()
                .collect(Collectors.groupingBy(
                        GroupWrite::groupIndex, Collectors.mapping(GroupWrite::write, Collectors.toList())))
                .values()
                .forEach(writes -> add(KeyTally.of(writes, treeKeyCounts)));
    }

    private synchronized void add(KeyTally more) {
        tally = tally.and(more);
    }

    /** Adds a step that cannot be done. */
    public void skip(TaskFailure failure) {
        count(0, 1);
        fail(failure);
    }

    /** Reports why a step was not done. */
    public synchronized void fail(TaskFailure failure) {
        failures.add(failure);
        isStopped |= failure.endsAll();
    }

    /** Counts a step as done. */
    public void done() {
        count(1, 0);
    }

    /** Removes a step from the total because other steps replace it. */
    public void drop() {
        count(0, -1);
    }

    /** Prevents further steps from starting. */
    public synchronized void stop() {
        isStopped = true;
    }

    /** Whether the task was stopped or cancelled. */
    public boolean isOver() {
        return isStopped || monitor.isCancelled();
    }

    /** Returns a report of the steps so far. */
    public synchronized TaskReport report() {
        TaskReport.End end = isStopped
                ? TaskReport.End.STOPPED
                : monitor.isCancelled() && doneCount < totalCount ? TaskReport.End.CANCELLED : TaskReport.End.COMPLETE;
        int failedCount = failures.stream()
                .mapToInt(failure -> Math.max(1, keyCounts.getOrDefault(failure.key(), 1)))
                .sum();
        return new TaskReport(doneCount, totalCount, tally, failures, failedCount, end);
    }

    /**
     * Why a write was not applied.
     *
     * @param wanted what the key should have become; absent for a delete
     */
    public static TaskFailure failure(GroupWrite failed, Optional<KeyNode> wanted) {
        Key key = failed.write().key();
        return switch (failed.result()) {
            case WriteResult.Done _ -> throw new IllegalArgumentException("not a failure");
            case WriteResult.Conflict conflict ->
                failed.write() instanceof Write.Create
                        ? new TaskFailure.Exists(key)
                        : new TaskFailure.Changed(key, wanted, conflict.current());
            case WriteResult.Unknown _ -> new TaskFailure.Unknown(key);
            case WriteResult.NotDone(Problem problem) ->
                switch (problem instanceof Problem.Refused(var error)
                        ? error.errorCode().orElse(0)
                        : 0) {
                    case ErrorCode.KEY_EXISTS -> new TaskFailure.Exists(key);
                    case ErrorCode.KEY_NOT_FOUND -> new TaskFailure.Changed(key, wanted, Optional.empty());
                    case ErrorCode.DIRECTORY_NOT_EMPTY -> new TaskFailure.HiddenRemain(key);
                    default -> new TaskFailure.Failed(key, problem);
                };
        };
    }

    private synchronized void count(int moreDone, int moreSteps) {
        doneCount += moreDone;
        totalCount += moreSteps;
        monitor.progress(doneCount, totalCount);
    }
}
