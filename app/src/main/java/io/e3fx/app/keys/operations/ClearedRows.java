package io.e3fx.app.keys.operations;

import io.e3fx.keyspace.plan.Plan;
import java.util.BitSet;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** The rows of a preview whose check boxes the user has cleared. Confined to the FX thread. */
public final class ClearedRows {
    private final ReadOnlyObjectWrapper<BitSet> rows = new ReadOnlyObjectWrapper<>(new BitSet());

    /** Each change gives a new set. Do not modify it. */
    public ReadOnlyObjectProperty<BitSet> rowsProperty() {
        return rows.getReadOnlyProperty();
    }

    public BitSet get() {
        return rows.get();
    }

    public void set(BitSet cleared) {
        rows.set(cleared);
    }

    public void toggle(int row) {
        change(next -> next.flip(row));
    }

    public void select(BitSet some, boolean isSelected) {
        change(isSelected ? next -> next.andNot(some) : next -> next.or(some));
    }

    /** Clears the rows that need consent only since an edit, such as an identical key that would now lose its lease. */
    public void followEdit(Plan before, Plan after) {
        BitSet added = after.rowsNeedingConsent();
        added.andNot(before.rowsNeedingConsent());
        select(added, false);
    }

    private void change(Consumer<BitSet> change) {
        BitSet next = (BitSet) get().clone();
        change.accept(next);
        rows.set(next);
    }
}
