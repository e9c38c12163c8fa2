package io.e3fx.keyspace.plan;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.formats.FileLists;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The writes and deletes of the lists below which the destination has keys that the file lacks. Such a list is applied
 * whole or not at all: its writes alone would give one item the fields of another. Immutable.
 */
public final class ListRows {
    static final ListRows NONE = new ListRows(List.of(), new int[0], new BitSet(), new BitSet());

    private final List<ReplacedList> lists;
    private final int[] listOfRow;
    private final BitSet rows;
    private final BitSet blockedLists;

    private ListRows(List<ReplacedList> lists, int[] listOfRow, BitSet rows, BitSet blockedLists) {
        this.lists = lists;
        this.listOfRow = listOfRow;
        this.rows = rows;
        this.blockedLists = blockedLists;
    }

    /** Blocks. */
    static ListRows of(Differences differences, FileLists lists, List<Write> directoryDeletes) {
        List<Bytes> prefixes = List.copyOf(withLeftovers(differences, lists));
        if (prefixes.isEmpty()) {
            return NONE;
        }
        int[] listOfRow = new int[differences.list().size()];
        long[] modRevisions = new long[prefixes.size()];
        Map<Integer, List<Key>> keptKeys = new HashMap<>();
        Map<Integer, List<Key>> addedKeys = new HashMap<>();
        BitSet rows = new BitSet();
        BitSet blockedLists = new BitSet();
        for (int row = 0; row < listOfRow.length; row++) {
            KeyDifference difference = differences.get(row);
            int list = lists.prefixOf(difference.key())
                    .map(prefix -> Collections.binarySearch(prefixes, prefix))
                    .orElse(-1);
            if (list < 0) {
                continue;
            }
            listOfRow[row] = list;
            modRevisions[list] = Math.max(
                    modRevisions[list],
                    difference.current().map(KeyEntry::modRevision).orElse(0L));
            if (difference.kind() == Kind.CHANGED || difference.kind() == Kind.SAME) {
                keptKeys.computeIfAbsent(list, _ -> new ArrayList<>()).add(difference.key());
            } else if (difference.kind() == Kind.NEW) {
                addedKeys.computeIfAbsent(list, _ -> new ArrayList<>()).add(difference.key());
            }
            rows.set(row, difference.kind().isApplicable() && !isExtraMarker(difference));
            if (difference.kind() == Kind.BLOCKED) {
                blockedLists.set(list);
            }
        }
        Map<Bytes, List<Write>> deletesByList = directoryDeletes.stream()
                .collect(Collectors.groupingBy(
                        delete -> lists.prefixOf(delete.key()).orElseThrow()));
        List<ReplacedList> replaced = IntStream.range(0, prefixes.size())
                .mapToObj(list -> new ReplacedList(
                        prefixes.get(list),
                        modRevisions[list],
                        keptKeys.getOrDefault(list, List.of()),
                        addedKeys.getOrDefault(list, List.of()),
                        deletesByList.getOrDefault(prefixes.get(list), List.of())))
                .toList();
        return new ListRows(replaced, listOfRow, rows, blockedLists);
    }

    /** An export omits leased keys, so such a key counts only if the file changes its list. */
    private static SortedSet<Bytes> withLeftovers(Differences differences, FileLists lists) {
        BitSet leased = differences.rows(Kind.ONLY_IN_TARGET);
        leased.and(differences.leasedRows());
        BitSet leftovers = differences.rows(Kind.ONLY_IN_TARGET);
        leftovers.andNot(leased);
        leftovers.or(differences.rows(Kind.BLOCKED));
        SortedSet<Bytes> prefixes = prefixes(differences, leftovers, lists);
        if (!leased.isEmpty()) {
            BitSet written = differences.rows(Kind.NEW);
            written.or(differences.rows(Kind.CHANGED));
            SortedSet<Bytes> withLeased = prefixes(differences, leased, lists);
            withLeased.retainAll(prefixes(differences, written, lists));
            prefixes.addAll(withLeased);
        }
        return prefixes;
    }

    private static SortedSet<Bytes> prefixes(Differences differences, BitSet rows, FileLists lists) {
        return rows.stream()
                .mapToObj(differences::get)
                .filter(difference -> !isExtraMarker(difference))
                .map(difference -> lists.prefixOf(difference.key()))
                .flatMap(Optional::stream)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** An export omits the key that marks a directory for e3w. It is no field of an item, so it stays. */
    private static boolean isExtraMarker(KeyDifference difference) {
        return difference.kind() == Kind.ONLY_IN_TARGET
                && KeyEntry.isMarker(difference.current().orElseThrow());
    }

    /** Returns the lists that have one of the rows. */
    List<ReplacedList> listsOf(BitSet some) {
        return rows.stream()
                .filter(some::get)
                .map(row -> listOfRow[row])
                .distinct()
                .mapToObj(lists::get)
                .toList();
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
        BitSet touched = new BitSet();
        rows.stream().filter(some::get).forEach(row -> touched.set(listOfRow[row]));
        BitSet whole = (BitSet) some.clone();
        rows.stream().filter(row -> touched.get(listOfRow[row])).forEach(whole::set);
        return whole;
    }
}
