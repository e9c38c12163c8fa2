package io.e3fx.app.keys.importexport;

import io.e3fx.app.format.ValueChange;
import io.e3fx.app.keys.operations.ClearedRows;
import io.e3fx.app.keys.operations.EditedValues;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.keyspace.disk.LazyList;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.kubernetes.RestoreHazards;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.ValueEdit;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** Holds the differences and the user's selection of those to apply. Confined to the FX thread. */
public final class DifferencesViewModel implements AutoCloseable {

    public sealed interface State {
        /** No comparison has run yet, or its input has changed. */
        record Nothing() implements State {}

        /** Both sides are being read. */
        record Reading() implements State {}

        /**
         * The comparison is complete.
         *
         * @param rows the row numbers of the differences, applicable ones first
         * @param layoutCount how many of the changed values differ only in order or spacing
         */
        record Found(
                Differences differences,
                List<Integer> rows,
                int layoutCount,
                Optional<Blocked> firstBlocker,
                RestoreHazards hazards)
                implements State {
            /** Blocks. */
            static Found of(Differences differences, RestoreHazards.Check hazards) throws InterruptedException {
                int blocked = differences.rows(Kind.BLOCKED).nextSetBit(0);
                return new Found(
                        differences,
                        LazyList.of(differences.rowsByKind(), row -> row),
                        countLayouts(differences),
                        blocked < 0
                                ? Optional.empty()
                                : differences.get(blocked).blocker(),
                        hazards.of(differences.plan()));
            }

            private static int countLayouts(Differences differences) throws InterruptedException {
                BitSet changed = differences.rows(Kind.CHANGED);
                int count = 0;
                for (int row = changed.nextSetBit(0); row >= 0; row = changed.nextSetBit(row + 1)) {
                    if (Thread.interrupted()) {
                        differences.close();
                        throw new InterruptedException();
                    }
                    if (isOnlyLayout(differences.get(row))) {
                        count++;
                    }
                }
                return count;
            }

            /** A key that expires does not count, because its lease or TTL may differ too. */
            private static boolean isOnlyLayout(KeyDifference row) {
                Optional<Bytes> current =
                        row.current().filter(key -> !key.expires()).flatMap(KeyEntry::value);
                Optional<Bytes> wanted =
                        row.wanted().filter(key -> !key.expires()).flatMap(KeyEntry::value);
                return current.isPresent()
                        && wanted.isPresent()
                        && ValueChange.isOnlyLayout(current.get(), wanted.get());
            }

            /** The edited values are not examined for differences in layout, so all changes count alike. */
            Found withEdits(Collection<ValueEdit> edits) {
                return edits.isEmpty() ? this : new Found(differences.withEdits(edits), rows, 0, firstBlocker, hazards);
            }

            public int count(Kind kind) {
                return differences.rows(kind).cardinality();
            }

            BitSet applicableRows() {
                BitSet applicable = new BitSet();
                Stream.of(Kind.values())
                        .filter(Kind::isApplicable)
                        .map(differences::rows)
                        .forEach(applicable::or);
                return applicable;
            }
        }

        /** The source or the destination could not be read. */
        record Failed(EtcdException failure) implements State {}

        record InvalidFile(InvalidFileException failure) implements State {}
    }

    private final Background background;
    private final ClearedRows cleared = new ClearedRows();
    private final EditedValues edits = new EditedValues();
    private final Latest work;
    private final RestoreHazards.Check hazards;
    private final ReadOnlyObjectWrapper<Optional<ReadProgress>> progress =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private long listenerCount;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(new State.Nothing());
    private final ReadOnlyObjectWrapper<KeyTally> selected = new ReadOnlyObjectWrapper<>(KeyTally.NONE);

    private final ReadOnlyObjectWrapper<Optional<State.Found>> edited = new ReadOnlyObjectWrapper<>(Optional.empty());

    /** The differences whose files this model must release. */
    private Optional<Differences> owned = Optional.empty();

    public DifferencesViewModel(Background background, RestoreHazards.Check hazards) {
        this.hazards = hazards;
        work = new Latest(background);
        this.background = background;
        cleared.rowsProperty().addListener((_, _, _) -> count());
        edits.editsProperty().addListener((_, _, _) -> applyEdits());
    }

    EditedValues edits() {
        return edits;
    }

    /** What the comparison has found, with the user's edits. */
    ReadOnlyObjectProperty<Optional<State.Found>> editedProperty() {
        return edited.getReadOnlyProperty();
    }

    private void applyEdits() {
        if (state.get() instanceof State.Found found && edited.get().isPresent()) {
            Plan before = edited.get().get().differences().plan();
            State.Found next = found.withEdits(edits.get());
            cleared.followEdit(before, next.differences().plan());
            edited.set(Optional.of(next));
            count();
        }
    }

    ClearedRows cleared() {
        return cleared;
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /** The effects of applying the selected differences. */
    public ReadOnlyObjectProperty<KeyTally> selectedProperty() {
        return selected.getReadOnlyProperty();
    }

    /** The progress of the running comparison; absent until it has reported any. */
    public ReadOnlyObjectProperty<Optional<ReadProgress>> progressProperty() {
        return progress.getReadOnlyProperty();
    }

    /** Returns a thread-safe listener for the next comparison. Earlier listeners no longer have an effect. */
    public Consumer<ReadProgress> newProgressListener() {
        long number = ++listenerCount;
        progress.set(Optional.empty());
        return read -> background.mailbox().post(() -> {
            if (number == listenerCount && state.get() instanceof State.Reading) {
                progress.set(Optional.of(read));
            }
        });
    }

    /** Starts a comparison and cancels the previous one. */
    public void compare(Callable<Differences> comparison) {
        release();
        state.set(new State.Reading());
        work.<Runnable>request(
                () -> {
                    try {
                        State.Found found = State.Found.of(comparison.call(), hazards);
                        return () -> show(found);
                    } catch (InvalidFileException failure) {
                        return () -> state.set(new State.InvalidFile(failure));
                    } catch (EtcdException | InterruptedException | RuntimeException e) {
                        throw e;
                    } catch (Exception unexpected) {
                        throw new IllegalStateException(unexpected);
                    }
                },
                Runnable::run,
                failure -> state.set(new State.Failed(failure)));
    }

    /** Discards the differences and cancels any running comparison. */
    public void reset() {
        work.cancel();
        release();
        state.set(new State.Nothing());
        selected.set(KeyTally.NONE);
    }

    private void show(State.Found found) {
        owned = Optional.of(found.differences());
        cleared.set(found.differences().optionalRows());
        edited.set(Optional.of(found));

        count();
        state.set(found);
    }

    private void count() {
        selected.set(plan().map(Plan::tally).orElse(KeyTally.NONE));
    }

    /** Selects or deselects all applicable differences. */
    public void selectAll(boolean isSelected) {
        edited.get().ifPresent(found -> cleared.select(found.applicableRows(), isSelected));
    }

    /** Returns the plan that applies the selected differences; absent if none are selected. */
    public Optional<Plan> plan() {
        return owned.flatMap(_ -> edited.get())
                .map(found -> found.differences().planWithout(cleared.get()))
                .filter(plan -> !plan.tally().equals(KeyTally.NONE));
    }

    /** Like {@link #plan}, but the plan outlives this model, and the caller must close it. */
    Optional<Plan> takePlan() {
        Optional<Plan> plan = plan();
        if (plan.isPresent()) {
            owned = Optional.empty();
        }
        return plan;
    }

    private void release() {
        owned.ifPresent(differences -> background.execute(differences::close));
        owned = Optional.empty();
        edited.set(Optional.empty());
        edits.clear();
    }

    @Override
    public void close() {
        work.cancel();
        release();
    }
}
