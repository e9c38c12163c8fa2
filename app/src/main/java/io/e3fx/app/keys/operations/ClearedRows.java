package io.e3fx.app.keys.operations;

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

    private void change(Consumer<BitSet> change) {
        BitSet next = (BitSet) get().clone();
        change.accept(next);
        rows.set(next);
    }
}
