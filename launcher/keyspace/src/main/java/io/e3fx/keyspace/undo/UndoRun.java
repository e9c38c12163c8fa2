package io.e3fx.keyspace.undo;

import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.LostBytes;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Mutation.Group;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.MutationTask;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.task.UndoRejection;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.v2.DirectoryWrites;
import io.e3fx.keyspace.v2.NodeVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Undoes or redoes a journal entry, grouping the writes as the original mutation did. Skips any group with a key that
 * has been modified since. Single use.
 */
public final class UndoRun implements Job {

    private final JournaledKeys keys;
    private final JournalEntry entry;
    private final Direction direction;

    /** The indexes of the items that were undone or redone. */
    private final Set<Integer> completed = new HashSet<>();

    public UndoRun(JournaledKeys keys, JournalEntry entry, Direction direction) {
        this.keys = keys;
        this.entry = entry;
        this.direction = direction;
    }

    /**
     * Returns the keys that the undo or redo may corrupt, because the value to restore contains U+FFFD. The v2 API
     * returns that character in place of bytes that are not valid UTF-8.
     */
    public static List<Key> corruptKeys(JournalEntry entry, Direction direction) {
        return entry.items().stream()
                .filter(item -> isPending(item, direction))
                .map(JournalEntry.Item::change)
                .filter(change -> change.target(direction)
                        .flatMap(Stored::value)
                        .filter(LostBytes::areIn)
                        .isPresent())
                .map(Change::key)
                .distinct()
                .toList();
    }

    /** Returns the keys that the undo or redo writes or deletes. */
    public static List<Key> keys(JournalEntry entry, Direction direction) {
        return entry.items().stream()
                .filter(item ->
                        isPending(item, direction) && item.change().rejection().isEmpty())
                .map(item -> item.change().key())
                .distinct()
                .toList();
    }

    /** Whether the undo or redo only deletes, and so works when the space quota is exceeded. */
    public static boolean onlyDeletes(JournalEntry entry, Direction direction) {
        return entry.items().stream()
                .filter(item -> isPending(item, direction))
                .allMatch(item -> item.change().target(direction).isEmpty());
    }

    /** Returns the effects of the undo or redo, assuming no conflicts. */
    public static KeyTally tally(JournalEntry entry, Direction direction) {
        return groups(entry, direction).stream()
                .map(group -> group.stream()
                        .map(item -> entry.items().get(item).change())
                        .filter(change -> change.rejection().isEmpty())
                        .map(change -> KeyTally.of(change.effect(direction), 1))
                        .reduce(KeyTally.NONE, KeyTally::plus)
                        .asGroup())
                .reduce(KeyTally.NONE, KeyTally::plus);
    }

    @Override
    public TaskReport run(Monitor monitor) {
        TaskLabel.Activity activity = direction == Direction.UNDO ? TaskLabel.Activity.UNDO : TaskLabel.Activity.REDO;
        MutationTask task = new MutationTask(keys.unrecorded(activity), monitor, 1);
        Collection<List<Integer>> groups = groups(entry, direction);
        // Apply the groups in rounds, and start a new round whenever a key repeats. The guard of a key's second write
        // depends on the result of its first write.
        List<List<Integer>> round = new ArrayList<>();
        Set<Key> written = new HashSet<>();
        for (List<Integer> group : groups) {
            List<Key> names = group.stream().map(item -> change(item).key()).toList();
            if (names.stream().anyMatch(written::contains)) {
                apply(round, task);
                round.clear();
                written.clear();
            }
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
     * Returns the indexes of the entry's pending items, with one list for each atomic group of writes. For an undo, the
     * newest change comes first.
     */
    private static Collection<List<Integer>> groups(JournalEntry entry, Direction direction) {
        List<Integer> items = IntStream.range(0, entry.items().size())
                .filter(item -> isPending(entry.items().get(item), direction))
                .boxed()
                .toList();
        Map<Long, List<Integer>> groups = new LinkedHashMap<>();
        for (int item : direction == Direction.UNDO ? items.reversed() : items) {
            long group = entry.items().get(item).group();
            groups.computeIfAbsent(group == JournalEntry.Item.NO_GROUP ? -1L - item : group, _ -> new ArrayList<>())
                    .add(item);
        }
        return groups.values();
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
        task.apply(
                groups,
                Map.of(),
                failed -> task.fail(failure(change(item(items, failed)), failed)),
                applied -> keys.journalHolder().update(journal -> markApplied(journal, items, applied)));
    }

    /** Returns the writes of a group. If any of them is impossible, reports the failure and returns empty. */
    private Optional<List<Write>> writes(List<Integer> group, MutationTask task) {
        List<Write> writes = new ArrayList<>();
        for (int item : group) {
            Change change = change(item);
            UndoRequest request = UndoRequest.of(
                    change,
                    direction,
                    keys.journalHolder().journal(),
                    keys.clock().instant());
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

    private static boolean isPending(JournalEntry.Item item, Direction direction) {
        return (direction == Direction.UNDO) != (item.state() == JournalEntry.State.UNDONE);
    }
}
