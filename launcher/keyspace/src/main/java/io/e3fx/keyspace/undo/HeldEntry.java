package io.e3fx.keyspace.undo;

import io.e3fx.client.Key;
import io.e3fx.client.kv.LostBytes;
import io.e3fx.client.kv.Stored;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.Growth;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.StoredSize;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.undo.Journal.Direction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * An entry that is held in memory: a single write, a raw request or a v2 task. Immutable.
 *
 * @param undoneCount the number of items that are {@link State#UNDONE}
 * @param rejectedCount the number of items that are {@link State#REJECTED}
 */
record HeldEntry(
        long number,
        ChangeId change,
        TaskLabel label,
        PVector<JournalEntry.Item> items,
        int undoneCount,
        int rejectedCount)
        implements JournalEntry {
    public HeldEntry {
        if (items.isEmpty()) {
            throw new IllegalArgumentException("an entry requires at least one change");
        }
    }

    static HeldEntry of(long number, ChangeId change, TaskLabel label, List<Item> done) {
        return new HeldEntry(number, change, label, TreePVector.from(done), 0, 0);
    }

    HeldEntry plus(List<Item> done) {
        return new HeldEntry(number, change, label, items.plusAll(done), undoneCount, rejectedCount);
    }

    HeldEntry with(int index, State state) {
        Item item = items.get(index);
        return new HeldEntry(
                number,
                change,
                label,
                items.with(index, new Item(item.change(), item.group(), state)),
                undoneCount + difference(State.UNDONE, item.state(), state),
                rejectedCount + difference(State.REJECTED, item.state(), state));
    }

    private static int difference(State counted, State before, State after) {
        return (after == counted ? 1 : 0) - (before == counted ? 1 : 0);
    }

    @Override
    public int stepCount() {
        return label.activity() == TaskLabel.Activity.MOVE
                ? (int) Math.max(
                        items.stream()
                                .filter(item -> item.change().after().isPresent())
                                .count(),
                        items.stream()
                                .filter(item -> item.change().after().isEmpty())
                                .count())
                : items.size();
    }

    @Override
    public Instant at() {
        return items.getLast().change().at();
    }

    @Override
    public boolean hasAny(State state) {
        return switch (state) {
            case DONE -> undoneCount + rejectedCount < items.size();
            case UNDONE -> undoneCount > 0;
            case REJECTED -> rejectedCount > 0;
            case NOT_APPLIED, UNKNOWN -> false;
        };
    }

    @Override
    public boolean isUndoable() {
        return items.stream().anyMatch(item -> item.change().rejection().isEmpty());
    }

    @Override
    public int keyCount(Direction direction) {
        return firstKeys(direction).size();
    }

    @Override
    public List<Key> corruptKeys(Direction direction) {
        return pending(direction)
                .filter(change -> change.target(direction)
                        .flatMap(Stored::value)
                        .filter(LostBytes::areIn)
                        .isPresent())
                .map(Change::key)
                .distinct()
                .toList();
    }

    @Override
    public List<Key> firstKeys(Direction direction) {
        return pending(direction)
                .filter(change -> change.rejection().isEmpty())
                .map(Change::key)
                .distinct()
                .toList();
    }

    @Override
    public boolean onlyDeletes(Direction direction) {
        return pending(direction).allMatch(change -> change.target(direction).isEmpty());
    }

    @Override
    public Growth growth(Direction direction) {
        StoredSize size = new StoredSize();
        pending(direction).forEach(change -> size.addChange(change.key(), change.target(direction)));
        return size.growth();
    }

    @Override
    public KeyTally tally(Direction direction) {
        return groups(direction).stream()
                .map(group -> group.stream()
                        .map(item -> items.get(item).change())
                        .filter(change -> change.rejection().isEmpty())
                        .map(change -> KeyTally.of(change.effect(direction), 1))
                        .reduce(KeyTally.NONE, KeyTally::plus)
                        .asGroup())
                .reduce(KeyTally.NONE, KeyTally::plus);
    }

    /**
     * Returns the indexes of the entry's pending items, with one list for each atomic group of writes. For an undo, the
     * newest change comes first.
     */
    Collection<List<Integer>> groups(Direction direction) {
        List<Integer> pending = IntStream.range(0, items.size())
                .filter(item -> isPending(items.get(item), direction))
                .boxed()
                .toList();
        Map<Long, List<Integer>> groups = new LinkedHashMap<>();
        for (int item : direction == Direction.UNDO ? pending.reversed() : pending) {
            long group = items.get(item).group();
            groups.computeIfAbsent(group == Item.NO_GROUP ? -1L - item : group, _ -> new ArrayList<>())
                    .add(item);
        }
        return groups.values();
    }

    private Stream<Change> pending(Direction direction) {
        return items.stream().filter(item -> isPending(item, direction)).map(Item::change);
    }

    private static boolean isPending(Item item, Direction direction) {
        return (direction == Direction.UNDO) != (item.state() == State.UNDONE);
    }
}
