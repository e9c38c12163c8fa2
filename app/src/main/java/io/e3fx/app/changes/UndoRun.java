package io.e3fx.app.changes;

import io.e3fx.app.changes.Journal.Direction;
import io.e3fx.app.session.GroupWrite;
import io.e3fx.app.session.LostBytes;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.ReadResult;
import io.e3fx.app.session.WriteResult;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Mutation.Group;
import io.e3fx.launcher.client.Write;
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
final class UndoRun implements Job {

    private final JournaledKeys keys;
    private final JournalEntry entry;
    private final Direction direction;

    /** The indexes of the items that were undone or redone. */
    private final Set<Integer> taken = new HashSet<>();

    UndoRun(JournaledKeys keys, JournalEntry entry, Direction direction) {
        this.keys = keys;
        this.entry = entry;
        this.direction = direction;
    }

    /** Returns the keys whose restored value would contain replacement characters instead of the original bytes. */
    static List<Key> damaged(JournalEntry entry, Direction direction) {
        return entry.items().stream()
                .filter(item -> isToBeTaken(item, direction))
                .map(JournalEntry.Item::change)
                .filter(change -> target(change, direction)
                        .flatMap(KeyNode::value)
                        .filter(LostBytes::areIn)
                        .isPresent())
                .map(Change::key)
                .distinct()
                .toList();
    }

    /** Returns the effects of the undo or redo, assuming no conflicts. */
    static KeyTally tally(JournalEntry entry, Direction direction) {
        return groups(entry, direction).stream()
                .map(group -> group.stream()
                        .map(item -> entry.items().get(item).change())
                        .filter(change -> change.refusal().isEmpty())
                        .map(change -> KeyTally.of(effect(change, direction), 1))
                        .reduce(KeyTally.NONE, KeyTally::and)
                        .asGroup())
                .reduce(KeyTally.NONE, KeyTally::and);
    }

    private static KeyTally.Effect effect(Change change, Direction direction) {
        if (change.before().or(change::after).filter(KeyNode::isDirectory).isPresent()) {
            return KeyTally.Effect.DIRECTORY;
        }
        if (change.before().isPresent() && change.after().isPresent()) {
            return KeyTally.Effect.UPDATE;
        }
        return target(change, direction).isPresent() ? KeyTally.Effect.CREATE : KeyTally.Effect.DELETE;
    }

    @Override
    public TaskReport run(Monitor monitor) {
        TaskLabel.Activity activity = direction == Direction.UNDO ? TaskLabel.Activity.UNDO : TaskLabel.Activity.REDO;
        MutationTask task = new MutationTask(keys.unrecorded(activity), monitor, 1);
        Collection<List<Integer>> groups = groups(entry, direction);
        // If a key is written twice, the guard of the second write depends on the result of the first.
        List<List<Integer>> round = new ArrayList<>();
        Set<Bytes> written = new HashSet<>();
        for (List<Integer> group : groups) {
            List<Bytes> names =
                    group.stream().map(item -> change(item).key().bytes()).toList();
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
                    .filter(item -> !taken.contains(item))
                    .toList();
            keys.keeper().update(journal -> journal.refused(entry.number(), left, direction));
        }
        return report;
    }

    /** The indexes of the items by group; for undo the last change is first. */
    private static Collection<List<Integer>> groups(JournalEntry entry, Direction direction) {
        List<Integer> items = IntStream.range(0, entry.items().size())
                .filter(item -> isToBeTaken(entry.items().get(item), direction))
                .boxed()
                .toList();
        Map<Long, List<Integer>> groups = new LinkedHashMap<>();
        for (int item : direction == Direction.UNDO ? items.reversed() : items) {
            long group = entry.items().get(item).group();
            groups.computeIfAbsent(group == JournalEntry.Item.ALONE ? -1L - item : group, _ -> new ArrayList<>())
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
                applied -> keys.keeper().update(journal -> taken(journal, items, applied)));
    }

    /** Returns the writes of a group. If any of them is impossible, reports the failure and returns empty. */
    private Optional<List<Write>> writes(List<Integer> group, MutationTask task) {
        List<Write> writes = new ArrayList<>();
        for (int item : group) {
            Change change = change(item);
            UndoRequest request = UndoRequest.of(
                    change, direction, keys.keeper().journal(), keys.clock().instant());
            switch (request) {
                case UndoRequest.Send(Write write) -> writes.add(write);
                case UndoRequest.SendIfSame(Write write, KeyNode expected) -> {
                    Optional<TaskFailure> failure = compareDirectory(change, expected);
                    if (failure.isPresent()) {
                        task.skip(failure.get());
                        return Optional.empty();
                    }
                    writes.add(write);
                }
                case UndoRequest.Impossible(UndoRefusal refusal) -> {
                    task.skip(new TaskFailure.Impossible(change.key(), refusal));
                    if (refusal == UndoRefusal.OUTCOME_UNKNOWN) {
                        group.stream()
                                .filter(other -> other != item)
                                .forEach(other -> task.skip(
                                        new TaskFailure.Impossible(change(other).key(), UndoRefusal.ONLY_COPY)));
                    }
                    return Optional.empty();
                }
            }
        }
        return Optional.of(writes);
    }

    private Optional<TaskFailure> compareDirectory(Change change, KeyNode expected) {
        return switch (keys.read(change.key())) {
            case ReadResult.Found(KeyNode now, var _)
            when now.isDirectory() && now.expiration().equals(expected.expiration()) -> Optional.empty();
            case ReadResult.Failed(Problem problem) -> Optional.of(new TaskFailure.Failed(change.key(), problem));
            case ReadResult.Found _, ReadResult.Missing _ -> Optional.of(changed(change));
        };
    }

    private Journal taken(Journal journal, List<List<Integer>> items, List<GroupWrite> applied) {
        Journal next = journal;
        for (GroupWrite write : applied) {
            Event event = ((WriteResult.Done) write.result()).event();
            int item = item(items, write);
            taken.add(item);
            next = next.taken(
                    entry.number(),
                    item,
                    direction,
                    event.action().isRemoval() ? Optional.empty() : Optional.of(event.node()));
        }
        return next;
    }

    private TaskFailure failure(Change change, GroupWrite failed) {
        if (failed.result() instanceof WriteResult.Conflict conflict) {
            return new TaskFailure.Changed(change.key(), target(change, direction), conflict.current());
        }
        if (failed.result().isLeaseGone()) {
            return new TaskFailure.Impossible(change.key(), UndoRefusal.EXPIRED);
        }
        boolean isOccupied = failed.result() instanceof WriteResult.NotDone(Problem.Refused(var error))
                && (error.is(ErrorCode.KEY_EXISTS) || error.is(ErrorCode.NOT_A_FILE));
        return isOccupied ? changed(change) : MutationTask.failure(failed, target(change, direction));
    }

    private TaskFailure changed(Change change) {
        Optional<KeyNode> now = keys.read(change.key()) instanceof ReadResult.Found(KeyNode node, var _)
                ? Optional.of(node)
                : Optional.empty();
        return new TaskFailure.Changed(change.key(), target(change, direction), now);
    }

    private int item(List<List<Integer>> items, GroupWrite write) {
        return items.get(write.groupIndex()).stream()
                .filter(item ->
                        change(item).key().bytes().equals(write.write().key().bytes()))
                .findFirst()
                .orElseThrow();
    }

    private Change change(int item) {
        return entry.items().get(item).change();
    }

    private static boolean isToBeTaken(JournalEntry.Item item, Direction direction) {
        return (direction == Direction.UNDO) != (item.state() == JournalEntry.State.UNDONE);
    }

    private static Optional<KeyNode> target(Change change, Direction direction) {
        return direction == Direction.UNDO ? change.before() : change.after();
    }
}
