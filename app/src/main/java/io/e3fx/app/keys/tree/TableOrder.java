package io.e3fx.app.keys.tree;

import io.e3fx.app.format.Excerpts;
import io.e3fx.app.format.JsonEscapes;
import io.e3fx.app.format.Setting;
import io.e3fx.client.tree.TreePath;
import io.e3fx.text.NaturalOrder;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The order of a directory's table. Directories come first, and rows without a value in the column come last. Immutable. */
public record TableOrder(By by, boolean isDescending) {

    /** A column to sort by. */
    public sealed interface By {}

    public enum Property implements By {
        NAME,
        SIZE,
        TTL,
        MODIFIED
    }

    public record Field(String path) implements By {}

    /** What a row has in one column. Numbers sort by their value and before texts. */
    record Cell(String text, Optional<BigDecimal> number) implements Comparable<Cell> {
        /** A longer number is compared as text, because parsing it would be slow. */
        private static final int MAX_DIGITS = 100;

        /** A number that exists, but could not be read. */
        static final Cell UNKNOWN = new Cell("", Optional.empty());

        static Cell of(long number) {
            return new Cell("", Optional.of(BigDecimal.valueOf(number)));
        }

        static Cell of(Setting field) {
            String text = Excerpts.cell(field);
            boolean isNumber = !field.isString()
                    && text.length() <= MAX_DIGITS
                    && (text.startsWith("-") || NaturalOrder.isDigit(text, 0));
            String shown = TreeEntry.valuePreview(field.isString() ? text : JsonEscapes.readable(text));
            try {
                return new Cell(shown, isNumber ? Optional.of(new BigDecimal(text)) : Optional.empty());
            } catch (NumberFormatException _) {
                // It only starts like a number, or its exponent is out of range.
                return new Cell(shown, Optional.empty());
            }
        }

        @Override
        public int compareTo(Cell other) {
            if (number.isPresent() && other.number.isPresent()) {
                return number.get().compareTo(other.number.get());
            }
            return number.isPresent() == other.number.isPresent()
                    ? NaturalOrder.compare(text, other.text)
                    : Boolean.compare(number.isEmpty(), other.number.isEmpty());
        }
    }

    private record Row(TreeEntry entry, String name, Optional<Cell> cell) {}

    /** Whether sorting needs the values of all keys. Since etcd 3.7, a listing without them also lacks the leases. */
    boolean needsValues() {
        return by != Property.NAME && by != Property.MODIFIED;
    }

    /** Sorts the entries. Equal cells are in the order of their names. */
    EntryList sort(Children children, Function<TreeEntry, Optional<Cell>> cells) {
        List<Row> rows = new ArrayList<>(children.size());
        children.forEach(entry -> rows.add(new Row(entry, entry.key().bytes().text(), cells.apply(entry))));
        rows.sort(this::compare);
        Map<TreePath, Integer> indexes = HashMap.newHashMap(rows.size());
        rows.forEach(row -> indexes.put(row.entry().key(), indexes.size()));
        return new Sorted(rows.stream().map(Row::entry).toList(), indexes);
    }

    private int compare(Row one, Row other) {
        if (one.entry.isDirectory() != other.entry.isDirectory()) {
            return one.entry.isDirectory() ? -1 : 1;
        }
        if (one.cell.isPresent() != other.cell.isPresent()) {
            return one.cell.isPresent() ? -1 : 1;
        }
        int order = one.cell.isPresent() ? one.cell.get().compareTo(other.cell.orElseThrow()) : 0;
        if (order == 0 && by != Property.NAME) {
            return NaturalOrder.compare(one.name, other.name);
        }
        order = order == 0 ? NaturalOrder.compare(one.name, other.name) : order;
        return isDescending ? -order : order;
    }

    private record Sorted(List<TreeEntry> entries, Map<TreePath, Integer> indexes) implements EntryList {
        @Override
        public int size() {
            return entries.size();
        }

        @Override
        public TreeEntry get(int index) {
            return entries.get(index);
        }

        @Override
        public int indexOf(TreePath key) {
            return indexes.getOrDefault(key, -1);
        }
    }
}
