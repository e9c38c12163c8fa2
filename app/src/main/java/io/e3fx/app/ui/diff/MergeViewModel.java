package io.e3fx.app.ui.diff;

import io.e3fx.app.format.JsonMerge;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.diff.MergeText.Resolution;
import io.e3fx.app.ui.text.Edit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/** A three-way merge that the user resolves conflict by conflict. Confined to the FX thread. */
public final class MergeViewModel implements AutoCloseable {

    public sealed interface State {
        /** The merge is still being computed. */
        record Working() implements State {}

        record Failed(String details) implements State {}

        /**
         * The merge has been computed.
         *
         * @param text the result so far
         * @param current the index of the displayed conflict, or -1 if there is none
         */
        record Ready(MergeText text, int current) implements State {
            /** Whether all conflicts are resolved. */
            public boolean isResolved() {
                return text.unresolvedCount() == 0;
            }
        }
    }

    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(new State.Working());
    private final Subscription inFlight;
    private final UnaryOperator<String> stored;
    private Optional<MergeText> initial = Optional.empty();
    private boolean isByField;
    private final MergeHistory history = new MergeHistory();

    /** The states before the latest choices that left the text as it was, which the text's own Undo cannot see. */
    private final Deque<State.Ready> beforeChoices = new ArrayDeque<>();

    /**
     * Starts the merge in the background.
     *
     * @param saved saved progress to resume from
     */
    public MergeViewModel(
            String base, String mine, String theirs, Optional<MergeProgress> saved, Background background) {
        stored = text -> JsonMerge.stored(text, base, mine, theirs);
        inFlight = background.request(
                () -> saved.map(MergeProgress::isByField).orElse(true)
                        ? Merge.of(base, mine, theirs)
                        : Merge.byLine(base, mine, theirs),
                merged -> begin(merged, saved),
                failure -> state.set(new State.Failed(failure.details())));
    }

    /** The merged value in the layout in which it is stored; absent while a conflict is unresolved. */
    public Optional<String> result() {
        if (!(state.get() instanceof State.Ready ready && ready.isResolved())) {
            return Optional.empty();
        }
        return Optional.of(
                isByField ? stored.apply(ready.text().text()) : ready.text().text());
    }

    /** Whether the values were merged as JSON, rather than by line. */
    public boolean isByField() {
        return isByField;
    }

    private void begin(Merge merge, Optional<MergeProgress> saved) {
        isByField = merge.isByField();
        MergeText fresh = MergeText.of(merge);
        initial = Optional.of(fresh);
        MergeText merged = saved.map(fresh::resumed).orElse(fresh);
        int first = merged.ranges().isEmpty() ? -1 : 0;
        state.set(new State.Ready(merged, merged.nextUnresolved(-1).orElse(first)));
    }

    /** The progress to save; absent until the user changes something. */
    public Optional<MergeProgress> progress() {
        return state.get() instanceof State.Ready ready
                        && !initial.filter(ready.text()::equals).isPresent()
                ? Optional.of(MergeProgress.of(ready.text(), isByField))
                : Optional.empty();
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /** Resolves the current conflict and moves to the next unresolved one. */
    public void resolve(Resolution resolution) {
        if (state.get() instanceof State.Ready ready && ready.current() >= 0) {
            MergeText next = ready.text().resolve(ready.current(), resolution);
            remember(ready, next);
            state.set(new State.Ready(next, next.nextUnresolved(ready.current()).orElse(ready.current())));
        }
    }

    /** Resolves all remaining conflicts the same way. */
    public void resolveRemaining(Resolution resolution) {
        change(text -> text.resolveRemaining(resolution));
    }

    /** Replaces the result with manually edited text. */
    public void type(String text) {
        change(now -> history.find(text).orElseGet(() -> now.withEditedText(text)));
    }

    /** Applies an insertion or a deletion, which gives {@code text}. */
    void type(String text, Edit edit) {
        change(now -> history.find(text).orElseGet(() -> now.withEditedText(text, edit)));
    }

    /** Undoes the last choice if it did not change the text; false otherwise. */
    boolean undoChoice() {
        if (beforeChoices.isEmpty()) {
            return false;
        }
        state.set(beforeChoices.pop());
        return true;
    }

    /** Moves to the first unresolved conflict, if there is one. */
    public void showUnresolved() {
        if (state.get() instanceof State.Ready ready) {
            ready.text().nextUnresolved(-1).ifPresent(first -> go(first - ready.current()));
        }
    }

    private void remember(State.Ready before, MergeText next) {
        if (!next.text().equals(before.text().text())) {
            history.add(before.text());
            beforeChoices.clear();
        } else if (next.unresolvedCount() < before.text().unresolvedCount()) {
            beforeChoices.push(before);
        }
    }

    /** Moves by {@code distance} conflicts, wrapping around. */
    public void go(int distance) {
        if (state.get() instanceof State.Ready ready && ready.current() >= 0) {
            int count = ready.text().ranges().size();
            state.set(new State.Ready(ready.text(), Math.floorMod(ready.current() + distance, count)));
        }
    }

    /** Cancels the background computation. */
    @Override
    public void close() {
        inFlight.unsubscribe();
    }

    private void change(UnaryOperator<MergeText> change) {
        if (state.get() instanceof State.Ready ready) {
            MergeText next = change.apply(ready.text());
            if (!next.equals(ready.text())) {
                remember(ready, next);
                state.set(new State.Ready(next, ready.current()));
            }
        }
    }
}
