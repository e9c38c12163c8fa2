package io.e3fx.app.keys.operations;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.plan.ValueEdit;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** The values that the user has changed in a preview, by the row of their put. Confined to the FX thread. */
public final class EditedValues {
    private final ReadOnlyObjectWrapper<Map<Integer, ValueEdit>> edits = new ReadOnlyObjectWrapper<>(Map.of());

    /** Each change gives a new immutable map. */
    public ReadOnlyObjectProperty<Map<Integer, ValueEdit>> editsProperty() {
        return edits.getReadOnlyProperty();
    }

    public Collection<ValueEdit> get() {
        return edits.get().values();
    }

    public boolean isEmpty() {
        return edits.get().isEmpty();
    }

    Optional<Bytes> value(int row) {
        return Optional.ofNullable(edits.get().get(row)).map(ValueEdit::value);
    }

    /** Records the edit. One that restores the source's value ends the row's edit. */
    void put(ValueEdit edit) {
        Map<Integer, ValueEdit> next = new HashMap<>(edits.get());
        next.put(edit.row(), edit);
        if (edit.planned().source().value().orElse(Bytes.EMPTY).equals(edit.value())) {
            next.remove(edit.row());
        }
        set(Map.copyOf(next));
    }

    public void clear() {
        set(Map.of());
    }

    private void set(Map<Integer, ValueEdit> next) {
        if (!next.equals(edits.get())) {
            edits.set(next);
        }
    }
}
