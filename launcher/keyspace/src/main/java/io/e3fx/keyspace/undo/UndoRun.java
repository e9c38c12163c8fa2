package io.e3fx.keyspace.undo;

import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Mutation.Group;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.keyspace.run.OwnExpiry;
import io.e3fx.keyspace.run.PassRun;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.MutationTask;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.task.UndoRejection;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.v2.CreatedParents;
import io.e3fx.keyspace.v2.DirectoryWrites;
import io.e3fx.keyspace.v2.NodeVersion;
import io.e3fx.keyspace.v2.RefusedDirectories;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Undoes or redoes a journal entry, grouping the writes as the original mutation did. Skips any group with a key that
 * has been modified since, unless the change itself has made it expire. Single use.
 */
public final class UndoRun implements Job {

    private final JournaledKeys keys;
    private final JournalEntry entry;
    private final Direction direction;

    /** The indexes of the items that were undone or redone. */
    private final Set<Integer> completed = new HashSet<>();

    private final List<Key> expiredDirectories = new ArrayList<>();

    public UndoRun(JournaledKeys keys, JournalEntry entry, Direction direction) {
        this.keys = keys;
        this.entry = entry;
        this.direction = direction;
    }

    @Override
    public TaskReport run(Monitor monitor) {
        return switch (entry) {
            case LoggedEntry logged ->
                PassRun.of(keys.runContext(), logged.log(), direction.pass()).run(monitor);
            case HeldEntry held -> run(held.groups(direction), monitor);
        };
    }

    private TaskReport run(Collection<List<Integer>> groups, Monitor monitor) {
        TaskLabel.Activity activity = direction == Direction.UNDO ? TaskLabel.Activity.UNDO : TaskLabel.Activity.REDO;
        MutationTask task = new MutationTask(keys.unrecorded(activity), monitor, 1);
        // Apply the groups in rounds, and start a new round whenever a key repeats. The guard of a key's second write
        // depends on the result of its first write.
        List<List<Integer>> round = new ArrayList<>();
        Set<Key> written = new HashSet<>();
        Set<Key> above = new HashSet<>();
        for (List<Integer> group : groups) {
            List<Key> names = group.stream().map(item -> change(item).key()).toList();
            List<Key> parents = orderedParents(names, task);
            boolean isNested = !Collections.disjoint(above, names) || !Collections.disjoint(written, parents);
            if (isNested || names.stream().anyMatch(written::contains)) {
                apply(round, task);
                round.clear();
                written.clear();
                above.clear();
            }
            above.addAll(parents);
            round.add(group);
            written.addAll(names);
        }
        apply(round, task);
        TaskReport report = task.report();
        if (report.end() == TaskReport.End.COMPLETE) {
            List<Integer> left = groups.stream()
                    .flatMap(List::stream)
                    .filter(item -> !completed.contains(item))
                    .toList();
            keys.journalHolder().update(journal -> journal.markRejected(entry.number(), left, direction));
        }
        return report;
    }

    /**
     * Returns the directories whose writes must keep their order with those of these keys. Within a round, v2 creates
     * directories first and deletes them last. That is the order of a task, but a script can have any other.
     */
    private List<Key> orderedParents(List<Key> names, MutationTask task) {
        if (task.hasTransactions() || entry.label().activity() != TaskLabel.Activity.REQUEST) {
            return List.of();
        }
        return names.stream().flatMap(DirectoryWrites::ancestors).toList();
    }

    private void apply(List<List<Integer>> round, MutationTask task) {
        List<Group> groups = new ArrayList<>();
        List<List<Integer>> items = new ArrayList<>();
        for (List<Integer> group : round) {
            writes(group, task).ifPresent(writes -> {
                groups.add(new Group(writes));
                items.add(group);
            });
        }
        Map<List<Integer>, List<Mutation.Step>> conflicts = new LinkedHashMap<>();
        task.apply(
                groups,
                new RefusedDirectories(keys, task, groups, failed -> {
                    if (task.hasTransactions() && failed.outcome() instanceof WriteOutcome.Conflict) {
                        conflicts
                                .computeIfAbsent(items.get(failed.groupIndex()), _ -> new ArrayList<>())
                                .add(failed);
                    } else {
                        task.fail(failure(change(item(items, failed)), failed));
                    }
                }),
                applied -> keys.journalHolder().update(journal -> markApplied(journal, items, applied)));
        List<List<Integer>> again = new ArrayList<>();
        conflicts.forEach((group, steps) -> {
            if (steps.stream().allMatch(failed -> adoptRestored(change(item(items, failed)), failed))) {
                task.dropStep();
                again.add(group);
            } else {
                steps.forEach(failed -> task.fail(failure(change(item(items, failed)), failed)));
            }
        });
        if (!again.isEmpty()) {
            apply(again, task);
        }
        if (direction == Direction.UNDO && !task.hasTransactions()) {
            deleteCreatedParents(round, task);
        }
    }

    private void deleteCreatedParents(List<List<Integer>> round, MutationTask task) {
        List<Stored> undone = round.stream()
                .flatMap(List::stream)
                .filter(completed::contains)
                .map(this::change)
                .filter(change -> change.before().isEmpty())
                .flatMap(change -> change.after().stream())
                .toList();
        try {
            new CreatedParents(keys.unrecorded(TaskLabel.Activity.UNDO), undone, keys.ownWrites()::originalIndex)
                    .delete(task::shouldStop);
        } catch (InterruptedException _) {
            task.interrupted();
        }
    }

    /** Returns whether the conflict only comes from the undo of a later task, and if so records the new revision. */
    private boolean adoptRestored(Change change, Mutation.Step conflict) {
        Optional<Stored> expected = direction == Direction.UNDO ? change.after() : change.before();
        Optional<Stored> restored = ((WriteOutcome.Conflict) conflict.outcome())
                .current()
                .filter(now ->
                        expected.isPresent() && keys.runContext().ownRevisions().isRestored(now, expected.get()));
        restored.ifPresent(
                now -> keys.journalHolder().update(journal -> journal.markRestored(expected.orElseThrow(), now)));
        return restored.isPresent();
    }

    /** Returns the writes of a group. If any of them is impossible, reports the failure and returns empty. */
    private Optional<List<Write>> writes(List<Integer> group, MutationTask task) {
        List<Write> writes = new ArrayList<>();
        for (int item : group) {
            Change change = change(item);
            try {
                if (direction == Direction.UNDO && !task.shouldStop() && hasMadeKeyExpire(change)) {
                    change = change.asDelete();
                }
            } catch (EtcdException failure) {
                task.skip(TaskFailure.rejected(change.key(), failure));
                return Optional.empty();
            } catch (InterruptedException _) {
                task.interrupted();
            }
            UndoRequest request = request(change);
            switch (request) {
                case UndoRequest.Send(Write write) -> writes.add(write);
                case UndoRequest.SendIfSame(Write write, Stored expected) -> {
                    Optional<TaskFailure> failure = compare(change, expected);
                    if (failure.isPresent()) {
                        task.skip(failure.get());
                        return Optional.empty();
                    }
                    writes.add(write);
                }
                case UndoRequest.Impossible(UndoRejection rejection) -> {
                    task.skip(new TaskFailure.Impossible(change.key(), rejection));
                    if (rejection == UndoRejection.OUTCOME_UNKNOWN) {
                        group.stream()
                                .filter(other -> other != item)
                                .forEach(other -> task.skip(
                                        new TaskFailure.Impossible(change(other).key(), UndoRejection.ONLY_COPY)));
                    }
                    return Optional.empty();
                }
            }
        }
        return Optional.of(writes);
    }

    private UndoRequest request(Change change) {
        UndoRequest expired = new UndoRequest.Impossible(UndoRejection.EXPIRED);
        // A key would recreate its expired directory, but without the TTL.
        if (expiredDirectories.stream().anyMatch(directory -> DirectoryWrites.covers(directory, change.key()))) {
            return expired;
        }
        UndoRequest request = UndoRequest.of(
                change, direction, keys.journalHolder().journal(), keys.clock().instant());
        if (request.equals(expired) && change.kind() == Change.Kind.DIRECTORY_DELETED) {
            expiredDirectories.add(change.key());
        }
        return request;
    }

    /** Applies the rule of {@link OwnExpiry}. In v2, the elapsed TTL stands in for the lease. */
    private boolean hasMadeKeyExpire(Change change) throws EtcdException, InterruptedException {
        OptionalLong lease = OwnExpiry.lease(change.before(), change.after());
        if (lease.isPresent()) {
            return keys.revisions()
                    .orElseThrow()
                    .liveLeases(Set.of(lease.getAsLong()))
                    .isEmpty();
        }
        return UndoRequest.hasOutlivedNewTtl(change, keys.clock().instant())
                && read(change.key()).isEmpty();
    }

    private Optional<TaskFailure> compare(Change change, Stored expected) {
        try {
            Optional<Stored> now = read(change.key());
            return now.map(NodeVersion::of).equals(Optional.of(NodeVersion.of(expected)))
                    ? Optional.empty()
                    : Optional.of(conflict(change, now));
        } catch (EtcdException failure) {
            return Optional.of(TaskFailure.rejected(change.key(), failure));
        }
    }

    private Journal markApplied(Journal journal, List<List<Integer>> items, List<Mutation.Step> applied) {
        Journal next = journal;
        for (Mutation.Step write : applied) {
            WriteEvent event = ((WriteOutcome.Applied) write.outcome()).event();
            int item = item(items, write);
            completed.add(item);
            if (keys.revisions().isEmpty()
                    && !event.isDelete()
                    && event.prevNode().isEmpty()) {
                long pastIndex = change(item).target(direction).orElseThrow().createRevision();
                keys.ownWrites().recordRecreation(event.node().createRevision(), pastIndex);
            }
            next = next.markApplied(
                    entry.number(), item, direction, event.isDelete() ? Optional.empty() : Optional.of(event.node()));
        }
        return next;
    }

    private TaskFailure failure(Change change, Mutation.Step failed) {
        if (failed.outcome() instanceof WriteOutcome.Conflict conflict) {
            return conflict(change, conflict.current());
        }
        if (failed.outcome().isLeaseGone()) {
            return new TaskFailure.Impossible(change.key(), UndoRejection.EXPIRED);
        }
        if (!DirectoryWrites.isOccupied(failed.outcome())) {
            return DirectoryWrites.failure(failed)
                    .orElseGet(() -> MutationTask.failure(failed, change.target(direction)));
        }
        try {
            return conflict(change, read(change.key()));
        } catch (EtcdException _) {
            return conflict(change, Optional.empty());
        }
    }

    private TaskFailure conflict(Change change, Optional<Stored> now) {
        return TaskFailure.conflict(change.key(), change.target(direction), now);
    }

    /** Reads a key. An interrupt is converted to a failure, so that the task stops but still produces its report. */
    private Optional<Stored> read(Key key) throws EtcdException {
        try {
            return DirectoryWrites.occupant(keys, key);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new ClientException(EtcdException.Reason.UNREACHABLE, "interrupted");
        }
    }

    private int item(List<List<Integer>> items, Mutation.Step write) {
        return items.get(write.groupIndex()).stream()
                .filter(item -> change(item).key().equals(write.write().key()))
                .findFirst()
                .orElseThrow();
    }

    private Change change(int item) {
        return entry.items().get(item).change();
    }
}
