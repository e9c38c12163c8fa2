package io.e3fx.app.changes;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * Changes that belong together and are undone together. Immutable.
 *
 * @param number later entries have larger ones
 * @param label what was done
 * @param items at least one, in the order in which they were done
 * @param undoneCount how many of them are {@link State#UNDONE}
 * @param refusedCount how many are {@link State#REFUSED}
 */
public record JournalEntry(long number, TaskLabel label, PVector<Item> items, int undoneCount, int refusedCount) {

    /** The state of a change. */
    public enum State {
        DONE,
        UNDONE,
        /** Undo was not possible. */
        REFUSED
    }

    /**
     * One change and its state.
     *
     * @param group the same positive number for changes of which none is undone without the others, or {@link #ALONE}
     */
    public record Item(Change change, long group, State state) {

        /** The group of a change that depends on no other. */
        static final long ALONE = 0;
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
        return new JournalEntry(number, label, items.plusAll(done), undoneCount, refusedCount);
    }

    JournalEntry with(int index, State state) {
        Item item = items.get(index);
        return new JournalEntry(
                number,
                label,
                items.with(index, new Item(item.change(), item.group(), state)),
                undoneCount + difference(State.UNDONE, item.state(), state),
                refusedCount + difference(State.REFUSED, item.state(), state));
    }

    private static int difference(State counted, State before, State after) {
        return (after == counted ? 1 : 0) - (before == counted ? 1 : 0);
    }

    /** How many keys and directories it is about; a move has two changes for each. */
    int stepCount() {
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

    /** When the last of it was done. */
    public Instant at() {
        return items.getLast().change().at();
    }

    /** Whether one of its changes has this state. */
    public boolean hasAny(State state) {
        return switch (state) {
            case DONE -> undoneCount + refusedCount < items.size();
            case UNDONE -> undoneCount > 0;
            case REFUSED -> refusedCount > 0;
        };
    }

    /** The one change, when it is the only one. */
    public Optional<Change> single() {
        return items.size() == 1 ? Optional.of(items.getFirst().change()) : Optional.empty();
    }
}
