package io.e3fx.app.keys.operations;

import io.e3fx.app.format.Outline;
import io.e3fx.app.format.Syntax;
import io.e3fx.app.format.ValueChange;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import io.e3fx.keyspace.plan.ValueEdit;
import java.util.BitSet;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a source offers in a preview. Immutable.
 *
 * @param note what the user should know about the source; may be empty
 * @param rowNotes what the user should know about single rows
 * @param doubtful the rows that the source does not vouch for. They form a group that is cleared at first.
 * @param sides present in a comparison, which describes its rows instead of ordering changes
 */
public record Preview(
        Differences differences,
        String note,
        Map<Integer, String> rowNotes,
        BitSet doubtful,
        Optional<ComparedSides> sides,
        Selection selection) {

    /** YAML and TOML take about a second for this much, and the preview waits for it. JSON is far faster. */
    private static final int MAX_COUNTED_BYTES = 4_000_000;

    /**
     * How many of the changed values differ only in order, comments or layout.
     *
     * @param isComplete whether all values were examined; JSON always is
     */
    record LayoutCount(int count, boolean isComplete) {}

    /** Which rows are selected at first. A doubtful row or one with a lease never is. */
    public enum Selection {
        NOTHING,
        PUTS,
        PUTS_AND_DELETES
    }

    /** The rows that one check box selects. A row is in at most one group. */
    enum Group {
        CREATE,
        OVERWRITE,
        DELETE,
        /** The lists that must be replaced as a whole. */
        LIST,
        DOUBTFUL,
        LEASED;

        /** Whether the rows are ordinary differences, which need no second look. */
        boolean isPlain() {
            return this == CREATE || this == OVERWRITE || this == DELETE;
        }
    }

    public Preview(Differences differences, String note) {
        this(differences, note, Map.of(), new BitSet());
    }

    public Preview(Differences differences, String note, Map<Integer, String> rowNotes, BitSet doubtful) {
        this(differences, note, rowNotes, doubtful, Optional.empty(), Selection.PUTS);
    }

    public Preview comparing(ComparedSides both) {
        return new Preview(differences, note, rowNotes, doubtful, Optional.of(both), Selection.NOTHING);
    }

    /** Returns this preview with all rows cleared at first, and with the reason as its note. */
    public Preview unselected(String reason) {
        return new Preview(differences, reason, rowNotes, doubtful, sides, Selection.NOTHING);
    }

    public Preview selectingDeletes() {
        return new Preview(differences, note, rowNotes, doubtful, sides, Selection.PUTS_AND_DELETES);
    }

    Preview withEdits(Collection<ValueEdit> edits) {
        return new Preview(differences.withEdits(edits), note, rowNotes, doubtful, sides, selection);
    }

    /** Returns the rows that are cleared at first. */
    BitSet optionalRows() {
        BitSet rows = differences.optionalRows();
        rows.or(doubtful);
        switch (selection) {
            case NOTHING -> rows.set(0, differences.list().size());
            case PUTS -> {}
            case PUTS_AND_DELETES -> rows.andNot(rows(Group.DELETE));
        }
        return rows;
    }

    BitSet rows(Group group) {
        BitSet lists = differences.listRows().all();
        BitSet leased = differences.leasedRows();
        BitSet doubts = differences.doubtfulRows();
        doubts.or(doubtful);
        doubts.andNot(differences.rows(Kind.SAME));
        doubts.andNot(differences.rows(Kind.BLOCKED));
        return switch (group) {
            case CREATE -> without(differences.rows(Kind.NEW), lists, leased, doubts);
            case OVERWRITE -> without(differences.rows(Kind.CHANGED), lists, leased, doubts);
            case DELETE -> without(differences.rows(Kind.ONLY_IN_TARGET), lists, leased, doubts);
            case LIST -> without(lists, differences.listRows().blocked());
            case DOUBTFUL -> without(doubts, lists, leased);
            case LEASED -> without(leased, lists);
        };
    }

    private static BitSet without(BitSet rows, BitSet... others) {
        Stream.of(others).forEach(rows::andNot);
        return rows;
    }

    /** Returns all rows by kind, after those that the user must look at, which a long table would bury. */
    IntStream rowsInOrder() {
        BitSet first = rows(Group.DOUBTFUL);
        first.or(rows(Group.LEASED));
        first.or(rows(Group.LIST));
        return IntStream.concat(
                differences.rowsByKind().filter(first::get),
                differences.rowsByKind().filter(row -> !first.get(row)));
    }

    boolean hasChanges() {
        return Stream.of(Kind.values()).filter(Kind::isApplicable).anyMatch(kind -> count(kind) > 0);
    }

    int count(Kind kind) {
        return differences.rows(kind).cardinality();
    }

    /** Blocks. */
    LayoutCount countLayouts() throws InterruptedException {
        BitSet changed = differences.rows(Kind.CHANGED);
        int count = 0;
        long slowBytes = 0;
        for (int row = changed.nextSetBit(0); row >= 0; row = changed.nextSetBit(row + 1)) {
            if (Thread.interrupted()) {
                differences.close();
                throw new InterruptedException();
            }
            KeyDifference difference = differences.get(row);
            Bytes value = difference.current().flatMap(KeyEntry::value).orElse(Bytes.EMPTY);
            boolean isQuick = isJson(value);
            slowBytes += isQuick ? 0 : value.size();
            if ((isQuick || slowBytes <= MAX_COUNTED_BYTES) && isOnlyLayout(difference)) {
                count++;
            }
        }
        return new LayoutCount(count, slowBytes <= MAX_COUNTED_BYTES);
    }

    /** Most JSON starts with a brace, which spares parsing it twice. */
    private static boolean isJson(Bytes value) {
        return value.indexOf('{', 0) == 0
                || Outline.of(Syntax.JSON, value.text()).isPresent();
    }

    /** A key that expires does not count, because its lease or TTL may differ too. */
    private static boolean isOnlyLayout(KeyDifference row) {
        Optional<Bytes> current = row.current().filter(key -> !key.expires()).flatMap(KeyEntry::value);
        Optional<Bytes> wanted = row.wanted().filter(key -> !key.expires()).flatMap(KeyEntry::value);
        return current.isPresent()
                && wanted.isPresent()
                && ValueChange.isOnlyLayout(row.key(), current.get(), wanted.get());
    }
}
