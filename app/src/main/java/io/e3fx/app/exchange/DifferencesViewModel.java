package io.e3fx.app.exchange;

import io.e3fx.app.changes.KeyTally;
import io.e3fx.app.exchange.KeyDifference.Kind;
import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.Latest;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;

/** Differences, and which of them shall have an end. Confined to the FX thread. */
public final class DifferencesViewModel implements AutoCloseable {

    /** How far it is. */
    public sealed interface State {
        /** Nothing was asked yet, or something else is wanted now. */
        record Nothing() implements State {}

        /** Both sides are read. */
        record Reading() implements State {}

        /**
         * Both were read.
         *
         * @param rows what can be done something about first
         */
        record Found(Differences differences, List<Row> rows) implements State {
            /** How many stand so. */
            public int count(Kind kind) {
                return (int) rows.stream()
                        .filter(row -> row.difference().kind() == kind)
                        .count();
            }
        }

        /** One of them could not be read. */
        record Refused(DifferenceSurvey.Result why) implements State {}
    }

    /**
     * One difference.
     *
     * @param chosen whether it shall have an end
     */
    public record Row(KeyDifference difference, BooleanProperty chosen) {}

    private final Latest work;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(new State.Nothing());
    private final ReadOnlyObjectWrapper<KeyTally> selected = new ReadOnlyObjectWrapper<>(KeyTally.NONE);

    /** Shows nothing yet. */
    public DifferencesViewModel(Background background) {
        work = new Latest(background);
    }

    /** How far it is. */
    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /** What applying the selected differences does. */
    public ReadOnlyObjectProperty<KeyTally> selectedProperty() {
        return selected.getReadOnlyProperty();
    }

    /** Reads both sides; what was asked before is given up. */
    public void look(Callable<DifferenceSurvey.Result> survey) {
        state.set(new State.Reading());
        work.run(survey, this::show);
    }

    /** Forgets them: something else is wanted now. */
    public void forget() {
        work.cancel();
        state.set(new State.Nothing());
        selected.set(KeyTally.NONE);
    }

    /** What is new or changed is chosen; what is here alone goes only when a person wants that. */
    private void show(DifferenceSurvey.Result result) {
        if (!(result instanceof DifferenceSurvey.Result.Found(Differences differences))) {
            state.set(new State.Refused(result));
            return;
        }
        List<Row> rows = differences.list().stream()
                .sorted(Comparator.comparing(KeyDifference::kind))
                .map(difference -> {
                    Kind kind = difference.kind();
                    return new Row(difference, new SimpleBooleanProperty(kind == Kind.NEW || kind == Kind.CHANGED));
                })
                .toList();
        selected.set(KeyTally.NONE);
        for (Row row : rows) {
            row.difference().kind().effect().ifPresent(effect -> {
                count(effect, row.chosen().get() ? 1 : 0);
                row.chosen().subscribe((_, isChosen) -> count(effect, isChosen ? 1 : -1));
            });
        }
        state.set(new State.Found(differences, rows));
    }

    private void count(KeyTally.Effect effect, int change) {
        selected.set(selected.get().and(KeyTally.of(effect, change)));
    }

    /** Chooses all that can be done something about, or none. */
    public void chooseAll(boolean isChosen) {
        if (state.get() instanceof State.Found(var _, var rows)) {
            rows.stream()
                    .filter(row -> row.difference().kind().isPossible())
                    .forEach(row -> row.chosen().set(isChosen));
        }
    }

    /** The work that makes an end to what is chosen; absent when nothing is. */
    public Optional<DifferenceRun> run() {
        return state.get() instanceof State.Found(Differences differences, var rows)
                        && !selected.get().equals(KeyTally.NONE)
                ? Optional.of(differences.taking(rows.stream()
                        .filter(row -> row.chosen().get())
                        .map(row -> row.difference().key())
                        .collect(Collectors.toSet())))
                : Optional.empty();
    }

    @Override
    public void close() {
        work.cancel();
    }
}
