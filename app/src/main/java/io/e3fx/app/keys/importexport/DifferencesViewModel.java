package io.e3fx.app.keys.importexport;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.EtcdException;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.ReadProgress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;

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
         * @param rows the differences, applicable ones first
         */
        record Found(Differences differences, List<Row> rows) implements State {
            public int count(Kind kind) {
                return (int) rows.stream()
                        .filter(row -> row.difference().kind() == kind)
                        .count();
            }
        }

        /** The source or the destination could not be read. */
        record Failed(EtcdException failure) implements State {}

        record InvalidFile(InvalidFileException failure) implements State {}
    }

    /**
     * A row of the table.
     *
     * @param included whether to apply the difference
     */
    public record Row(KeyDifference difference, BooleanProperty included) {}

    private final Latest work;
    private final FxMailbox mailbox;
    private final ReadOnlyObjectWrapper<Optional<ReadProgress>> progress =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private long listenerCount;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(new State.Nothing());
    private final ReadOnlyObjectWrapper<KeyTally> selected = new ReadOnlyObjectWrapper<>(KeyTally.NONE);

    public DifferencesViewModel(Background background) {
        work = new Latest(background);
        mailbox = background.mailbox();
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
        return read -> mailbox.post(() -> {
            if (number == listenerCount && state.get() instanceof State.Reading) {
                progress.set(Optional.of(read));
            }
        });
    }

    /** Starts a comparison and cancels the previous one. */
    public void compare(Callable<Differences> comparison) {
        state.set(new State.Reading());
        work.<Runnable>request(
                () -> {
                    try {
                        Differences differences = comparison.call();
                        return () -> show(differences);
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
        state.set(new State.Nothing());
        selected.set(KeyTally.NONE);
    }

    private void show(Differences differences) {
        List<Row> rows = differences.list().stream()
                .sorted(Comparator.comparing(KeyDifference::kind))
                .map(difference -> new Row(difference, new SimpleBooleanProperty(difference.isPreselected())))
                .toList();
        selected.set(KeyTally.NONE);
        for (Row row : rows) {
            row.difference().kind().effect().ifPresent(effect -> {
                count(effect, row.included().get() ? 1 : 0);
                row.included().subscribe((_, isSelected) -> count(effect, isSelected ? 1 : -1));
            });
        }
        state.set(new State.Found(differences, rows));
    }

    private void count(KeyTally.Effect effect, int change) {
        selected.set(selected.get().plus(KeyTally.of(effect, change)));
    }

    /** Selects or deselects all applicable differences. */
    public void selectAll(boolean isSelected) {
        if (state.get() instanceof State.Found(var _, var rows)) {
            rows.stream()
                    .filter(row -> row.difference().kind().isApplicable())
                    .forEach(row -> row.included().set(isSelected));
        }
    }

    /** Returns the plan that applies the selected differences; absent if none are selected. */
    public Optional<Plan> plan() {
        return state.get() instanceof State.Found(Differences differences, var rows)
                        && !selected.get().equals(KeyTally.NONE)
                ? Optional.of(differences.planFor(rows.stream()
                        .filter(row -> row.included().get())
                        .map(row -> row.difference().key())
                        .collect(Collectors.toSet())))
                : Optional.empty();
    }

    @Override
    public void close() {
        work.cancel();
    }
}
