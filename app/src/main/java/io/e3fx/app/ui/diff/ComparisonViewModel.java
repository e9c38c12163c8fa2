package io.e3fx.app.ui.diff;

import io.e3fx.app.format.DiffTexts;
import io.e3fx.app.format.ValueChange;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.Retries;
import io.e3fx.keyspace.kubernetes.Disclosure;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** Computes a diff in the background. Only the result of the latest request is published. Confined to the FX thread. */
public final class ComparisonViewModel {

    public sealed interface State {
        record Working() implements State {}

        record Failed(String details) implements State {}

        /** The result. A comparison of texts, rather than of values, has no {@code change}. */
        record Ready(Difference difference, Optional<ValueChange> change) implements State {}
    }

    private final Latest comparing;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(new State.Working());
    private List<?> requested = List.of();

    public ComparisonViewModel(Background background) {
        comparing = new Latest(background);
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /** Compares two texts, cancelling any earlier comparison. */
    public void compare(String before, String after) {
        start(List.of(before, after), () -> new State.Ready(Difference.between(before, after), Optional.empty()));
    }

    /** Decodes and compares two values, cancelling any earlier comparison. */
    void compare(Key key, Bytes before, Bytes after, Disclosure disclosure) {
        start(List.of(key, before, after, disclosure), () -> {
            DiffTexts texts = DiffTexts.of(before, after, disclosure);
            return new State.Ready(
                    Difference.between(texts.before(), texts.after()),
                    Optional.of(ValueChange.between(key, before, after)));
        });
    }

    private void start(List<?> inputs, Retries.Call<State> comparison) {
        if (inputs.equals(requested)) {
            return;
        }
        requested = inputs;
        state.set(new State.Working());
        comparing.request(comparison, state::set, failure -> state.set(new State.Failed(failure.details())));
    }

    /** Cancels the running comparison and releases the values. */
    public void clear() {
        comparing.cancel();
        requested = List.of();
        state.set(new State.Working());
    }
}
