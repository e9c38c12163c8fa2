package io.e3fx.app.keys.operations;

import io.e3fx.app.keys.operations.Preview.Group;
import io.e3fx.app.keys.operations.RowKeys.KeySet;
import io.e3fx.app.ui.Background;
import io.e3fx.keyspace.disk.LazyList;
import io.e3fx.keyspace.kubernetes.RestoreHazards;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** Holds a preview with the user's selection and edits, and releases its files. Confined to the FX thread. */
final class PreviewModel implements AutoCloseable {
    /**
     * A preview as it was read.
     *
     * @param rows the row numbers in the order of the table, which ends with the identical keys
     */
    record Found(
            Preview preview,
            List<Integer> rows,
            RowKeys keys,
            Preview.LayoutCount layoutCount,
            Optional<Blocked> firstBlocker,
            RestoreHazards hazards) {
        /** Blocks. */
        static Found of(Preview preview, RestoreHazards.Check hazards) throws InterruptedException {
            Differences differences = preview.differences();
            int blocked = differences.rows(Kind.BLOCKED).nextSetBit(0);
            Preview.LayoutCount layoutCount = preview.countLayouts();
            return new Found(
                    preview,
                    LazyList.of(preview.rowsInOrder(), row -> row),
                    new RowKeys(differences),
                    layoutCount,
                    blocked < 0 ? Optional.empty() : differences.get(blocked).blocker(),
                    hazards.of(differences.plan()));
        }
    }

    private final Background background;
    private final ClearedRows cleared = new ClearedRows();
    private final EditedValues edits = new EditedValues();
    private final ReadOnlyObjectWrapper<Optional<Found>> found = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Optional<Preview>> edited = new ReadOnlyObjectWrapper<>(Optional.empty());

    /** The edited rows that were cleared until their first edit. */
    private final BitSet selectedByEdit = new BitSet();

    /** What the user has cleared in the earlier previews of this dialog. */
    private KeySet clearedKeys = KeySet.EMPTY;

    private boolean isTaken;

    PreviewModel(Background background) {
        this.background = background;
        edits.editsProperty().addListener((_, before, now) -> applyEdits(before.keySet(), now.keySet()));
    }

    EditedValues edits() {
        return edits;
    }

    ClearedRows cleared() {
        return cleared;
    }

    ReadOnlyObjectProperty<Optional<Found>> foundProperty() {
        return found.getReadOnlyProperty();
    }

    /** The preview with the user's edits. */
    ReadOnlyObjectProperty<Optional<Preview>> editedProperty() {
        return edited.getReadOnlyProperty();
    }

    /** Replaces the preview. It starts with its default selection, without any key that the user has cleared. */
    void show(Optional<Found> next) {
        found.get().ifPresent(this::rememberClearedKeys);
        close();
        selectedByEdit.clear();
        edited.set(next.map(Found::preview));
        cleared.set(next.map(this::clearedAtFirst).orElseGet(BitSet::new));
        found.set(next);
    }

    private void rememberClearedKeys(Found shown) {
        BitSet decided = cleared.takeDecided();
        KeySet others = clearedKeys.minus(shown.keys().keysOf(decided));
        decided.and(cleared.get());
        clearedKeys = others.plus(shown.keys().keysOf(decided));
    }

    private BitSet clearedAtFirst(Found next) {
        BitSet rows = next.preview().optionalRows();
        rows.or(next.keys().rowsOf(clearedKeys));
        return rows;
    }

    /** Shows the same source with the keys that it lacks. A key that the user has selected stays so, unless its group changes. */
    void extend(Found next) {
        Found before = found.get().orElseThrow();
        BitSet stillSelected = new BitSet();
        for (Group group : Group.values()) {
            BitSet selected = before.preview().rows(group);
            selected.and(before.preview().optionalRows());
            selected.andNot(cleared.get());
            BitSet rows = next.keys().rowsOf(before.keys().keysOf(selected));
            rows.and(next.preview().rows(group));
            stillSelected.or(rows);
        }
        show(Optional.of(next));
        cleared.select(stillSelected, true);
    }

    /** An edit selects its row, unless that would change a lease or replace a list, and discarding the edit clears the row again. */
    private void applyEdits(Set<Integer> before, Set<Integer> now) {
        if (edited.get().isEmpty()) {
            return;
        }
        Preview next = found.get().orElseThrow().preview().withEdits(edits.get());
        BitSet leased = next.rows(Group.LEASED);
        BitSet rows = (BitSet) cleared.get().clone();
        for (int row : now) {
            if (!before.contains(row)
                    && !leased.get(row)
                    && !next.differences().listRows().contains(row)) {
                selectedByEdit.set(row, rows.get(row));
                rows.clear(row);
            }
        }
        for (int row : before) {
            if (!now.contains(row) && selectedByEdit.get(row)) {
                rows.set(row);
            }
        }
        // An identical key may lose its lease only since the edit.
        leased.andNot(edited.get().orElseThrow().rows(Group.LEASED));
        rows.or(leased);
        edited.set(Optional.of(next));
        cleared.set(rows);
    }

    /** Selects or clears a row, with the rest of its list. */
    void toggle(int row) {
        BitSet rows = new BitSet();
        rows.set(row);
        edited.get()
                .ifPresent(preview -> cleared.select(
                        preview.differences().listRows().withWholeLists(rows),
                        cleared.get().get(row)));
    }

    void select(Group group, boolean isSelected) {
        edited.get().ifPresent(preview -> cleared.select(preview.rows(group), isSelected));
    }

    /** Returns the plan that applies the selected rows; absent if it would change nothing. */
    Optional<Plan> plan() {
        return edited.get()
                .map(preview -> preview.differences().planWithout(cleared.get()))
                .filter(plan -> !plan.tally().equals(KeyTally.NONE));
    }

    /** A comparison with the past reads from then to now, until a row is selected: from then on, it shows what is written. */
    boolean isReversed() {
        boolean isWithPast = edited.get()
                .flatMap(Preview::sides)
                .filter(ComparedSides::isTherePast)
                .isPresent();
        return isWithPast && plan().isEmpty();
    }

    /** Like {@link #plan}, but the plan outlives this model, and the caller must close it. */
    Optional<Plan> takePlan() {
        Optional<Plan> plan = plan();
        isTaken = plan.isPresent();
        return plan;
    }

    @Override
    public void close() {
        if (!isTaken) {
            edited.get().ifPresent(preview -> background.execute(preview.differences()::close));
        }
        edited.set(Optional.empty());
        edits.clear();
    }
}
