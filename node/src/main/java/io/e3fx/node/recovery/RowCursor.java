package io.e3fx.node.recovery;

import io.e3fx.node.v3.KeyValue;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Looks up rows in a sorted list, in their order. Two commits share most rows, so this beats a search for each. Not thread-safe. */
final class RowCursor {
    private final Iterator<KeyValue> rows;
    private final Comparator<KeyValue> order;
    private @Nullable KeyValue current;

    RowCursor(List<KeyValue> rows, Comparator<KeyValue> order) {
        this.rows = rows.iterator();
        this.order = order;
        advance();
    }

    /** Returns the list's instance of a row. Among rows that the order does not tell apart, it may miss one. */
    Optional<KeyValue> find(KeyValue row) {
        while (current != null && order.compare(current, row) < 0) {
            advance();
        }
        if (!row.equals(current)) {
            return Optional.empty();
        }
        Optional<KeyValue> found = Optional.ofNullable(current);
        advance();
        return found;
    }

    private void advance() {
        current = rows.hasNext() ? rows.next() : null;
    }
}
