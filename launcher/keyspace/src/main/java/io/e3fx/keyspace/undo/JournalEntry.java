package io.e3fx.keyspace.undo;

import io.e3fx.keyspace.task.TaskLabel;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * Related changes that are undone together. Immutable.
 *
 * @param number increases with each entry
 * @param items the changes in the order in which they were applied; never empty
 * @param undoneCount the number of items that are {@link State#UNDONE}
 * @param rejectedCount the number of items that are {@link State#REJECTED}
 */
public record JournalEntry(long number, TaskLabel label, PVector<Item> items, int undoneCount, int rejectedCount) {

    public enum State {
        DONE,
        UNDONE,
        /** Undo was not possible. */
        REJECTED
    }

    /**
     * A change and its undo state.
     *
     * @param group a positive number shared by changes that must be undone together, or {@link #NO_GROUP}
     */
    public record Item(Change change, long group, State state) {

        /** The group number of a change that can be undone on its own. */
        static final long NO_GROUP = 0;
    }

    public JournalEntry {
        if (items.isEmpty()) {
            throw new IllegalArgumentException("an entry requires at least one change");
        }
    }

    static JournalEntry of(long number, TaskLabel label, List<Item> done) {
        return new JournalEntry(number, label, TreePVector.from(done), 0, 0);
    }

    JournalEntry plus(List<Item> done) {
        return new JournalEntry(number, label, items.plusAll(done), undoneCount, rejectedCount);
    }

    JournalEntry with(int index, State state) {
        Item item = items.get(index);
        return new JournalEntry(
                number,
                label,
                items.with(index, new Item(item.change(), item.group(), state)),
                undoneCount + difference(State.UNDONE, item.state(), state),
                rejectedCount + difference(State.REJECTED, item.state(), state));
    }

    private static int difference(State counted, State before, State after) {
        return (after == counted ? 1 : 0) - (before == counted ? 1 : 0);
    }

    /** Returns the number of affected keys and directories. The two changes of a move count as one. */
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

    /** Returns the time of the last change. */
    public Instant at() {
        return items.getLast().change().at();
    }

    /** Whether any change in this entry has the given state. */
    public boolean hasAny(State state) {
        return switch (state) {
            case DONE -> undoneCount + rejectedCount < items.size();
            case UNDONE -> undoneCount > 0;
            case REJECTED -> rejectedCount > 0;
        };
    }

    /** Returns the entry's change if it has exactly one. */
    public Optional<Change> single() {
        return items.size() == 1 ? Optional.of(items.getFirst().change()) : Optional.empty();
    }
}
