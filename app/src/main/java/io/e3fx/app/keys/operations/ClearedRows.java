package io.e3fx.app.keys.operations;

import java.util.BitSet;
import java.util.function.Consumer;
import javafx.beans.property.SimpleObjectProperty;

/**
 * The rows of a preview whose check boxes the user has cleared. Each change gives a new set, which must not be
 * modified. Confined to the FX thread.
 */
public final class ClearedRows extends SimpleObjectProperty<BitSet> {
    private final BitSet decided = new BitSet();

    public ClearedRows() {
        super(new BitSet());
    }

    public void toggle(int row) {
        decided.set(row);
        change(next -> next.flip(row));
    }

    public void select(BitSet some, boolean isSelected) {
        decided.or(some);
        change(isSelected ? next -> next.andNot(some) : next -> next.or(some));
    }

    /** Returns the rows that the user has selected or cleared since the last call. */
    BitSet takeDecided() {
        BitSet rows = (BitSet) decided.clone();
        decided.clear();
        return rows;
    }

    private void change(Consumer<BitSet> change) {
        BitSet next = (BitSet) get().clone();
        change.accept(next);
        set(next);
    }
}
