package io.e3fx.keyspace.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.run.LoggedRun;
import io.e3fx.keyspace.run.Step;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.MutationTask;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.v2.DirectoryWrites;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Changes the TTL of several keys and directories. Reads each one first, and writes a key only if it is still
 * unchanged.
 */
public final class TtlRun implements Job {

    /** The TTL change to apply. Immutable. */
    public sealed interface Change {
        /** Sets the TTL, counting from now. Up to {@link #MAX_KEYS_PER_LEASE} v3 keys share a lease, and expire together. */
        record To(Duration ttl) implements Change {}

        /** Extends the remaining TTL. Keys without a TTL are skipped, and those that share a lease get one new lease. */
        record Extend(Duration more) implements Change {}

        record Remove() implements Change {}
    }

    /** Whether watchers are notified of the new TTL. */
    public enum Notice {
        NOTIFY,
        /**
         * Changes the TTL without resending the value. In v2, this uses {@code refresh=true}, so watchers are not
         * notified. This option has no effect on {@link Change.Remove}.
         */
        QUIET
    }

    private static final int BATCH_KEYS = 4096;

    /**
     * For each put of a user other than root, etcd checks all keys of the lease, and delays other writes meanwhile.
     * Kubernetes has the same limit.
     */
    public static final int MAX_KEYS_PER_LEASE = 1000;

    private final KeyAccess keys;
    private final List<TreePath> targets;
    private final Change change;
    private final Notice notice;
    private final OperationLimits limits;
    private final Scheduler clock;
    private final ShownRevisions shown;

    /** Creates a run that reports a conflict for each key that has changed since it was shown. */
    public TtlRun(
            KeyAccess keys,
            List<TreePath> targets,
            ShownRevisions shown,
            Change change,
            Notice notice,
            OperationLimits limits,
            Scheduler clock) {
        this.shown = shown;
        this.keys = keys;
        this.targets = List.copyOf(targets);
        this.change = change;
        this.notice = notice;
        this.limits = limits;
        this.clock = clock;
    }

    @Override
    public TaskReport run(Monitor monitor) {
        MutationTask task = new MutationTask(keys, monitor, limits.requestsInFlight());
        if (task.hasTransactions()) {
            LoggedRun.run(keys, keys.inBulk(), task, run -> log(run, task));
        } else {
            List<Stored> nodes = read(targets, task);
            task.apply(
                    nodes.stream()
                            .map(node -> Mutation.Group.of(request(node, 0)))
                            .toList(),
                    failed -> task.fail(MutationTask.failure(failed, Optional.of(nodes.get(failed.groupIndex())))));
        }
        TaskReport report = task.report();
        // A task that was cancelled while reading its targets can still report COMPLETE. Detect this by the targets
        // that are missing from the report's total.
        boolean wasCancelled = report.totalCount() < targets.size() && report.end() == TaskReport.End.COMPLETE;
        return new TaskReport(
                report.doneCount(),
                targets.size(),
                report.applied(),
                report.failures(),
                report.left(),
                report.unknownCount(),
                wasCancelled ? TaskReport.End.CANCELLED : report.end());
    }

    private void log(LoggedRun run, MutationTask task) {
        int position = 0;
        for (int from = 0; from < targets.size() && !task.shouldStop(); from += BATCH_KEYS) {
            for (Stored node : read(targets.subList(from, Math.min(targets.size(), from + BATCH_KEYS)), task)) {
                run.add(Step.of(new Step.Edit(request(node, position), Optional.of((KeyEntry) node))));
                position++;
            }
        }
    }

    /** Reads the targets, and reports those that cannot be changed to the task. */
    private List<Stored> read(List<TreePath> paths, MutationTask task) {
        BulkReads<KeyAccess> bulk = keys.inBulk();
        Map<TreePath, Stored> found = new ConcurrentHashMap<>();
        try {
            // Only an extension needs the current TTLs, which prefetched keys lack.
            SelectedNodes selected = SelectedNodes.prefetch(bulk, change instanceof Change.Extend ? List.of() : paths);
            if (task.hasTransactions()) {
                var _ = bulk.map(paths, target -> !task.shouldStop() && read(selected, target, task, found));
            } else {
                InFlight.each(
                        clock,
                        paths,
                        limits.requestsInFlight(),
                        task::shouldStop,
                        target -> read(selected, target, task, found));
            }
        } catch (InterruptedException _) {
            task.interrupted();
        }
        return paths.stream().map(found::get).filter(Objects::nonNull).toList();
    }

    /** Adds the target to {@code found} if it can be changed, and returns whether it can. */
    private boolean read(SelectedNodes selected, TreePath target, MutationTask task, Map<TreePath, Stored> found) {
        try {
            selected.find(target)
                    .ifPresentOrElse(
                            node -> blocker(node).ifPresentOrElse(task::skip, () -> found.put(target, node.stored())),
                            () -> task.skip(TaskFailure.gone(target.key())));
        } catch (EtcdException failure) {
            task.skip(TaskFailure.rejected(target.key(), failure));
        } catch (InterruptedException _) {
            task.interrupted();
        }
        return found.containsKey(target);
    }

    private Optional<TaskFailure> blocker(KeyNode node) {
        Key key = node.path().key();
        if (shown.isModified(node)) {
            return Optional.of(TaskFailure.conflict(key, Optional.empty(), Optional.of(node.stored())));
        }
        if (change instanceof Change.Extend && node.expiration().isEmpty()) {
            return Optional.of(node.expires() ? new TaskFailure.UnknownTtl(key) : new TaskFailure.Permanent(key));
        }
        Optional<TaskFailure> rejection = DirectoryWrites.ttlRejection(keys, node);
        if (rejection.isPresent()) {
            return rejection;
        }
        boolean isQuiet = notice == Notice.QUIET && !(change instanceof Change.Remove);
        return !isQuiet && TtlRequests.sendsLostBytes(node)
                ? Optional.of(new TaskFailure.LostBytes(key))
                : Optional.empty();
    }

    /** The position among the keys of the run decides with which of them a v3 key shares a new TTL. */
    private Write request(Stored node, int position) {
        return switch (change) {
            case Change.To(Duration ttl) -> ttlWrite(node, position / MAX_KEYS_PER_LEASE, ttl);
            case Change.Extend(Duration more) -> ttlWrite(node, node.lease(), extended(node, more));
            case Change.Remove _ -> TtlRequests.remove(node);
        };
    }

    private Duration extended(Stored node, Duration more) {
        if (node.lease() == 0) {
            // A v2 expiration is a time on the server's clock, which may differ from this computer's.
            return node.remainingTtl().orElseThrow().plus(more);
        }
        return TtlRequests.extended(node.expiration().orElseThrow(), more, clock.instant());
    }

    private Write ttlWrite(Stored node, long group, Duration ttl) {
        if (keys.revisions().isPresent() && targets.size() > 1) {
            return TtlRequests.setShared(node, group, ttl);
        }
        return notice == Notice.QUIET ? TtlRequests.refresh(node, ttl) : TtlRequests.set(node, ttl);
    }
}
