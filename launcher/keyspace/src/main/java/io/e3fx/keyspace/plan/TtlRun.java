package io.e3fx.keyspace.plan;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.destination.FlatDestination;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.MutationTask;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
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
        /** Sets the TTL, counting from now. */
        record To(Duration time) implements Change {}

        /** Extends the remaining TTL. Keys without a TTL are skipped. */
        record Extend(Duration more) implements Change {}

        record Remove() implements Change {}
    }

    /** Whether watchers are notified of the new TTL. */
    public enum Notice {
        NOTIFY,
        /**
         * Uses {@code refresh=true}, which neither resends values nor notifies watchers. Ignored for {@link
         * Change.Remove}.
         */
        QUIET
    }

    private final KeyAccess keys;
    private final List<TreePath> paths;
    private final Change change;
    private final Notice notice;
    private final OperationLimits limits;
    private final Scheduler clock;

    public TtlRun(
            KeyAccess keys,
            List<TreePath> paths,
            Change change,
            Notice notice,
            OperationLimits limits,
            Scheduler clock) {
        this.keys = keys;
        this.paths = List.copyOf(paths);
        this.change = change;
        this.notice = notice;
        this.limits = limits;
        this.clock = clock;
    }

    @Override
    public TaskReport run(Monitor monitor) {
        MutationTask task = new MutationTask(keys, monitor, limits.requestsInFlight());
        Map<TreePath, KeyNode> found = new ConcurrentHashMap<>();
        InFlight.each(clock, paths, limits.requestsInFlight(), task::isOver, path -> {
            try {
                keys.findInTree(path)
                        .ifPresentOrElse(
                                node -> blocker(node).ifPresentOrElse(task::skip, () -> found.put(path, node)),
                                () -> task.skip(
                                        new TaskFailure.Changed(path.key(), Optional.empty(), Optional.empty())));
            } catch (EtcdException failure) {
                task.skip(new TaskFailure.Failed(path.key(), failure));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                task.stop();
            }
        });
        List<KeyNode> nodes =
                paths.stream().map(found::get).filter(Objects::nonNull).toList();
        task.apply(
                nodes.stream().map(node -> Mutation.Group.of(request(node))).toList(),
                failed -> task.fail(MutationTask.failure(
                        failed, Optional.of(nodes.get(failed.groupIndex()).stored()))));
        TaskReport report = task.report();
        // Fewer steps than paths means that the task was cancelled while it was still reading.
        boolean isCut = report.totalCount() < paths.size() && report.end() == TaskReport.End.COMPLETE;
        return new TaskReport(
                report.doneCount(),
                paths.size(),
                report.applied(),
                report.failures(),
                isCut ? TaskReport.End.CANCELLED : report.end());
    }

    private Optional<TaskFailure> blocker(KeyNode node) {
        if (change instanceof Change.Extend && node.expiration().isEmpty()) {
            return Optional.of(
                    node.expires()
                            ? new TaskFailure.UnknownTtl(node.path().key())
                            : new TaskFailure.Permanent(node.path().key()));
        }
        if (keys.revisions().isPresent() && request(node) instanceof Write.Extension) {
            return Optional.of(FlatDestination.ttlUnsupported(
                    node.path().key(), node.path().separator()));
        }
        boolean isQuiet = notice == Notice.QUIET && !(change instanceof Change.Remove);
        return !isQuiet && TtlRequests.sendsLostBytes(node)
                ? Optional.of(new TaskFailure.LostBytes(node.path().key()))
                : Optional.empty();
    }

    private Write request(KeyNode node) {
        return switch (change) {
            case Change.To(Duration time) -> timed(node, time);
            case Change.Extend(Duration more) ->
                timed(node, TtlRequests.extended(node.expiration().orElseThrow(), more, clock.instant()));
            case Change.Remove _ -> TtlRequests.remove(node.stored());
        };
    }

    private Write timed(KeyNode node, Duration time) {
        return notice == Notice.QUIET ? TtlRequests.refresh(node.stored(), time) : TtlRequests.set(node.stored(), time);
    }
}
