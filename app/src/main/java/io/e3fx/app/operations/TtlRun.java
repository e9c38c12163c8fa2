package io.e3fx.app.operations;

import io.e3fx.app.changes.Job;
import io.e3fx.app.changes.MutationTask;
import io.e3fx.app.changes.TaskFailure;
import io.e3fx.app.changes.TaskReport;
import io.e3fx.app.session.InFlight;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.ReadResult;
import io.e3fx.app.session.TtlRequests;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Mutation;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.launcher.client.Write;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Gives several keys and directories another time to live; each is read first and changed only while it is the same. */
public final class TtlRun implements Job {

    /** What shall become of the times. Immutable. */
    public sealed interface Change {
        /** Each has this time from now. */
        record To(Duration time) implements Change {}

        /** Each has this much more than is left; permanent keys are skipped. */
        record Longer(Duration more) implements Change {}

        /** Each lives for ever. */
        record Forever() implements Change {}
    }

    /** Whether watchers are told of a new time. */
    public enum Notice {
        TELL,
        /** {@code refresh=true}: the values stay with the cluster and no watcher wakes; means nothing to {@link Change.Forever}. */
        QUIET
    }

    private final KeyAccess keys;
    private final List<Key> paths;
    private final Change change;
    private final Notice notice;
    private final OperationLimits limits;
    private final Scheduler clock;

    /** Changes these. */
    public TtlRun(
            KeyAccess keys, List<Key> paths, Change change, Notice notice, OperationLimits limits, Scheduler clock) {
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
        Map<Key, KeyNode> found = new ConcurrentHashMap<>();
        InFlight.each(clock, paths, limits.requestsInFlight(), task::isOver, path -> {
            switch (keys.read(path)) {
                case ReadResult.Found(KeyNode node, var _) ->
                    obstacle(node).ifPresentOrElse(task::skip, () -> found.put(path, node));
                case ReadResult.Missing _ ->
                    task.skip(new TaskFailure.Changed(path, Optional.empty(), Optional.empty()));
                case ReadResult.Failed failed -> task.skip(new TaskFailure.Failed(path, failed.problem()));
            }
        });
        List<KeyNode> nodes =
                paths.stream().map(found::get).filter(Objects::nonNull).toList();
        task.apply(
                nodes.stream().map(node -> Mutation.Group.of(request(node))).toList(),
                failed -> task.fail(MutationTask.failure(failed, Optional.of(nodes.get(failed.groupIndex())))));
        TaskReport report = task.report();
        // A task that ends while it reads has not come to know its other steps.
        boolean isCut = report.totalCount() < paths.size() && report.end() == TaskReport.End.COMPLETE;
        return new TaskReport(
                report.doneCount(),
                paths.size(),
                report.applied(),
                report.failures(),
                isCut ? TaskReport.End.CANCELLED : report.end());
    }

    private Optional<TaskFailure> obstacle(KeyNode node) {
        if (change instanceof Change.Longer && node.expiration().isEmpty()) {
            return Optional.of(
                    node.expires() ? new TaskFailure.UnknownTtl(node.key()) : new TaskFailure.Permanent(node.key()));
        }
        boolean isQuiet = notice == Notice.QUIET && !(change instanceof Change.Forever);
        return !isQuiet && TtlRequests.sendsLostBytes(node)
                ? Optional.of(new TaskFailure.LostBytes(node.key()))
                : Optional.empty();
    }

    private Write request(KeyNode node) {
        return switch (change) {
            case Change.To(Duration time) -> timed(node, time);
            case Change.Longer(Duration more) ->
                timed(node, TtlRequests.extended(node.expiration().orElseThrow(), more, clock.instant()));
            case Change.Forever _ -> TtlRequests.remove(node);
        };
    }

    private Write timed(KeyNode node, Duration time) {
        return notice == Notice.QUIET ? TtlRequests.refresh(node, time) : TtlRequests.set(node, time);
    }
}
