package io.e3fx.keyspace.plan;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.FileLists;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The writes and deletes of the lists below which the destination has keys that the file lacks. Such a list is applied
 * whole or not at all: its writes alone would give one item the fields of another. Immutable.
 */
public final class ListRows {
    static final ListRows NONE = new ListRows(new int[0], new BitSet(), new BitSet());

    private final int[] listOfRow;
    private final BitSet rows;
    private final BitSet blockedLists;

    private ListRows(int[] listOfRow, BitSet rows, BitSet blockedLists) {
        this.listOfRow = listOfRow;
        this.rows = rows;
        this.blockedLists = blockedLists;
    }

    /** Blocks. */
    static ListRows of(Differences differences, FileLists lists) {
        Map<Bytes, Integer> numbers = new HashMap<>();
        BitSet blockedLists = new BitSet();
        for (Kind kind : List.of(Kind.ONLY_IN_TARGET, Kind.BLOCKED)) {
            differences.rows(kind).stream()
                    .mapToObj(row -> lists.prefixOf(differences.get(row).key()))
                    .flatMap(Optional::stream)
                    .map(prefix -> numbers.computeIfAbsent(prefix, _ -> numbers.size()))
                    .forEach(list -> blockedLists.set(list, kind == Kind.BLOCKED));
        }
        if (numbers.isEmpty()) {
            return NONE;
        }
        int[] listOfRow = new int[differences.list().size()];
        BitSet rows = new BitSet();
        for (Kind kind : List.of(Kind.NEW, Kind.CHANGED, Kind.ONLY_IN_TARGET)) {
            differences.rows(kind).stream().forEach(row -> {
                listOfRow[row] = lists.prefixOf(differences.get(row).key())
                        .map(numbers::get)
                        .orElse(-1);
                rows.set(row, listOfRow[row] >= 0);
            });
        }
        return new ListRows(listOfRow, rows, blockedLists);
    }

    /** Whether the row's list has a key that cannot be written, so that none of its rows is applied. */
    public boolean isBlocked(int row) {
        return rows.get(row) && blockedLists.get(listOfRow[row]);
    }

    public BitSet blocked() {
        BitSet blocked = new BitSet();
        rows.stream().filter(this::isBlocked).forEach(blocked::set);
        return blocked;
    }

    public BitSet all() {
        return (BitSet) rows.clone();
    }

    public boolean contains(int row) {
        return rows.get(row);
    }

    /** Returns the given rows, with the other rows of their lists. */
    public BitSet withWholeLists(BitSet some) {
        BitSet lists = new BitSet();
        rows.stream().filter(some::get).forEach(row -> lists.set(listOfRow[row]));
        BitSet whole = (BitSet) some.clone();
        rows.stream().filter(row -> lists.get(listOfRow[row])).forEach(whole::set);
        return whole;
    }
}
