package io.e3fx.keyspace.undo;

import io.e3fx.client.Bytes;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.MutationTask;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.PlanRows;
import io.e3fx.keyspace.tree.ShownRevisions;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TtlRun;
import io.e3fx.keyspace.undo.ModelCluster.Entry;
import io.e3fx.keyspace.undo.ModelOracle.Edit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Previews moves, copies, deletes, saves and TTL changes, and predicts their edits.
 *
 * @param shown the keys at the time of the preview
 */
record ModelTasks(KeyAccess keys, Map<String, Entry> shown) {
    private static final OperationLimits LIMITS = OperationLimits.defaults();
    private static final Scheduler CLOCK = Scheduler.SYSTEM;

    ModelOperation transfer(Plan.Kind kind, String source, String target, OnExisting onExisting) throws Exception {
        List<String> sources = ModelRun.atOrBelow(source, shown);
        List<List<Edit>> requested = new ArrayList<>();
        for (String key : sources) {
            String moved = target + key.substring(source.length());
            boolean isVacated = kind == Plan.Kind.MOVE && sources.contains(moved);
            Optional<Entry> entry = Optional.of(shown.get(key));
            Optional<Entry> there = isVacated ? Optional.empty() : Optional.ofNullable(shown.get(moved));
            if (there.isPresent()
                    && (onExisting == OnExisting.SKIP
                            || (kind == Plan.Kind.COPY
                                    && there.get().value().equals(entry.get().value())))) {
                continue;
            }
            Edit put = new Edit(moved, there, entry);
            Edit delete = new Edit(key, entry, Optional.empty());
            requested.add(kind == Plan.Kind.COPY ? List.of(put) : List.of(put, delete));
        }
        Plan plan =
                new TreePlanner(keys, LIMITS, CLOCK).plan(Transfer.to(kind, TreePath.of(source), TreePath.of(target)));
        return new ModelOperation(
                kind + " " + source + " to " + target + ", " + onExisting,
                requested,
                true,
                access -> new PlanRun(TreePlanner.destination(access), plan.with(onExisting), LIMITS, CLOCK));
    }

    /** Deletes keys and directories, none of which contains another. */
    ModelOperation delete(List<String> paths) throws Exception {
        OptionalLong revision = OptionalLong.of(keys.revisions().orElseThrow().current());
        List<KeyNode> nodes = keys.inBulk()
                .map(paths, path -> keys.findInTree(TreePath.of(path)).orElseThrow());
        List<List<Edit>> requested = paths.stream()
                .flatMap(path -> ModelRun.atOrBelow(path, shown).stream())
                .map(key -> List.of(new Edit(key, Optional.of(shown.get(key)), Optional.empty())))
                .toList();
        return new ModelOperation(
                "DELETE " + paths.size() + " from " + paths.getFirst(),
                requested,
                false,
                access -> new PlanRun(
                        TreePlanner.destination(access), PlanRows.deleting(nodes, revision), LIMITS, CLOCK));
    }

    /** Returns an operation that either saves a key as the editor does, or creates a key with a TTL. */
    ModelOperation save(String key, String free, String value) throws Exception {
        boolean isNew = !shown.containsKey(free);
        Edit edit = isNew
                ? new Edit(free, Optional.empty(), Optional.of(new Entry(value, ModelOracle.NEW_LEASE)))
                : new Edit(
                        key,
                        Optional.of(shown.get(key)),
                        Optional.of(new Entry(value, shown.get(key).lease())));
        long modRevision = keys.get(TreePath.of(key).key()).orElseThrow().modRevision();
        return new ModelOperation("SAVE " + edit.key(), List.of(List.of(edit)), true, access -> _ -> {
            WriteOutcome result = isNew
                    ? access.create(TreePath.of(free).key(), Bytes.of(value), new Ttl.Seconds(3600))
                    : access.save(
                            TreePath.of(key).key(), Bytes.of(value), new Ttl.Unchanged(Optional.empty()), modRevision);
            List<TaskFailure> failures = result instanceof WriteOutcome.Applied
                    ? List.of()
                    : List.of(MutationTask.failure(
                            new Mutation.Step(
                                    0, Write.delete(TreePath.of(edit.key()).key()), result),
                            Optional.empty()));
            return new TaskReport(1 - failures.size(), 1, KeyTally.NONE, failures, TaskReport.End.COMPLETE);
        });
    }

    ModelOperation setTtl(List<String> names, TtlRun.Notice notice) {
        List<List<Edit>> requested = new ArrayList<>();
        for (String key : names) {
            Optional<Entry> entry = Optional.of(shown.get(key));
            requested.add(List.of(
                    new Edit(key, entry, entry.map(old -> new Entry(old.value(), ModelOracle.NEW_LEASE)))));
        }
        List<TreePath> paths =
                names.stream().map(key -> TreePath.of(key).asOwnKey()).toList();
        TtlRun.Change change = new TtlRun.Change.To(Duration.ofHours(1));
        return new ModelOperation(
                "TTL " + names.size() + " from " + names.getFirst(),
                requested,
                true,
                access -> new TtlRun(access, paths, ShownRevisions.NONE, change, notice, LIMITS, CLOCK));
    }
}
