package io.e3fx.keyspace.undo;

import io.e3fx.client.Key;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.Growth;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.undo.Journal.Direction;
import java.time.Instant;
import java.util.List;

/** Related changes that are undone together. */
public sealed interface JournalEntry permits HeldEntry, LoggedEntry {
    enum State {
        DONE,
        UNDONE,
        /** Undo was not possible. */
        REJECTED,
        /** The change was planned, but has been skipped or not been sent. */
        NOT_APPLIED,
        UNKNOWN
    }

    /**
     * A change and its undo state.
     *
     * @param group a positive number shared by changes that must be undone together, or {@link #NO_GROUP}
     */
    record Item(Change change, long group, State state) {

        /** The group number of a change that can be undone on its own. */
        static final long NO_GROUP = 0;
    }

    /** Increases with each entry. */
    long number();

    ChangeId change();

    TaskLabel label();

    /** The changes in the order in which they were applied; never empty. Getting one may read from disk. */
    List<Item> items();

    /** Returns the number of affected keys and directories. The two changes of a move count as one. */
    int stepCount();

    Instant at();

    /** Whether any change in this entry has the given state. */
    boolean hasAny(State state);

    /** Whether at least part of the entry can ever be undone. */
    boolean isUndoable();

    /** Whether the entry's task is still running, or its outcome is still being determined. */
    default boolean isBusy() {
        return false;
    }

    /**
     * Returns the keys that the undo or redo may corrupt, because the value to restore contains U+FFFD. The v2 API
     * returns that character in place of bytes that are not valid UTF-8.
     */
    default List<Key> corruptKeys(Direction direction) {
        return List.of();
    }

    /** Counts the keys that the undo or redo writes or deletes. */
    int keyCount(Direction direction);

    /** Returns those of these keys that are in memory. */
    List<Key> firstKeys(Direction direction);

    /** Whether the undo or redo only deletes, and so works when the space quota is exceeded. */
    boolean onlyDeletes(Direction direction);

    /** Returns the effects of the undo or redo, assuming no conflicts. */
    KeyTally tally(Direction direction);

    /** Returns the space that the undo or redo needs. */
    Growth growth(Direction direction);
}
