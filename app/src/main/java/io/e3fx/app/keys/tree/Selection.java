package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.TreePath;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * The selection of a cluster's tab. It stores paths rather than indexes, so it is stable when lines are added or removed.
 * Immutable.
 *
 * @param cursor the line with the keyboard cursor, which may be a placeholder row
 * @param anchor the line at which a Shift selection starts
 * @param keys the selected keys and directories
 * @param omittedCount the number of keys that were not selected because {@code MAX_KEYS} was reached
 * @param isPartial whether keys are missing from the selection because their directory was not fully loaded
 */
public record Selection(
        Optional<LineId> cursor, Optional<LineId> anchor, Set<TreePath> keys, int omittedCount, boolean isPartial) {

    /**
     * The maximum number of selected keys. The limit keeps selecting fast. To act on more keys, the user
     * selects their directory.
     */
    static final int MAX_KEYS = 10_000;

    public Selection {
        keys = Collections.unmodifiableSet(keys);
    }

    static Selection none() {
        return new Selection(Optional.empty(), Optional.empty(), Set.of(), 0, false);
    }

    static Selection only(TreePath key) {
        return new Selection(Optional.of(LineId.of(key)), Optional.of(LineId.of(key)), Set.of(key), 0, false);
    }

    Selection withCursor(LineId id) {
        return new Selection(Optional.of(id), anchor, keys, omittedCount, isPartial);
    }

    /** Deselects the other keys, without moving the cursor. */
    Selection retaining(Predicate<TreePath> stays) {
        Set<TreePath> next = keys.stream().filter(stays).collect(Collectors.toSet());
        return next.isEmpty()
                ? new Selection(cursor, anchor, next, 0, false)
                : new Selection(cursor, anchor, next, omittedCount, isPartial);
    }

    /** Adds the key to the selection, or removes it if it is already selected. */
    Selection toggled(TreePath key) {
        Set<TreePath> next = new HashSet<>(keys);
        boolean isFull = !next.remove(key) && next.size() == MAX_KEYS;
        if (!isFull && !keys.contains(key)) {
            next.add(key);
        }
        return new Selection(Optional.of(LineId.of(key)), Optional.of(LineId.of(key)), next, isFull ? 1 : 0, isPartial);
    }

    /** Selects the range from the anchor to this line. */
    Selection extendedTo(LineId id, TreeLines lines) {
        return extendedTo(
                id,
                lines::indexOf,
                index -> lines.keyAt(index)
                        .map(LineId::of)
                        .orElseGet(() -> lines.get(index).id()));
    }

    /** Selects the range from the anchor to this row of a table. */
    Selection extendedTo(TreePath key, EntryList rows) {
        return extendedTo(
                LineId.of(key),
                id -> rows.indexOf(id.key()),
                index -> LineId.of(rows.get(index).key()));
    }

    private Selection extendedTo(LineId id, ToIntFunction<LineId> indexOf, IntFunction<LineId> lineAt) {
        int end = indexOf.applyAsInt(id);
        int start = anchor.isPresent() ? indexOf.applyAsInt(anchor.get()) : -1;
        if (end < 0) {
            return this;
        }
        if (start < 0) {
            return id.isPlaceholder() ? withCursor(id) : only(id.key());
        }
        int step = start <= end ? 1 : -1;
        int index = start;
        Set<TreePath> unfinished = new HashSet<>();
        Set<TreePath> next = new HashSet<>();
        while (index != end + step && next.size() < MAX_KEYS) {
            LineId line = lineAt.apply(index);
            (line.isPlaceholder() ? unfinished : next).add(line.key());
            index += step;
        }
        return new Selection(
                Optional.of(id), anchor, next, Math.abs(end + step - index), !next.containsAll(unfinished));
    }

    /** Selects all the children without moving the cursor. */
    Selection allOf(KeyTree.Directory directory) {
        Children children = directory.children();
        int count = Math.min(children.size(), MAX_KEYS);
        Set<TreePath> next = HashSet.newHashSet(count);
        for (int index = 0; index < count; index++) {
            next.add(children.get(index).key());
        }
        return new Selection(cursor, anchor, next, children.size() - count, !directory.isComplete());
    }

    public boolean contains(TreePath key) {
        return keys.contains(key);
    }
}
