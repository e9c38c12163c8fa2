package io.e3fx.app.ui.diff;

import io.e3fx.app.format.DiffTexts;
import io.e3fx.app.format.ValueChange;
import io.e3fx.app.ui.Background;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.kubernetes.Disclosure;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/** Computes a diff in the background. Only the result of the latest request is published. Confined to the FX thread. */
public final class ComparisonViewModel {

    public sealed interface State {
        record Working() implements State {}

        record Failed(String details) implements State {}

        /** The result. A comparison of texts, rather than of values, has no {@code change}. */
        record Ready(Difference difference, Optional<ValueChange> change) implements State {}
    }

    private sealed interface Request {
        DiffTexts texts();
    }

    private record TextRequest(DiffTexts texts) implements Request {}

    private record ValueRequest(Bytes before, Bytes after, Disclosure disclosure) implements Request {
        @Override
        public DiffTexts texts() {
            return DiffTexts.of(before, after, disclosure);
        }
    }

    private final Background background;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(new State.Working());
    private Optional<Request> requested = Optional.empty();
    private Subscription inFlight = Subscription.EMPTY;

    public ComparisonViewModel(Background background) {
        this.background = background;
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /** Compares two texts, cancelling any earlier comparison. */
    public void compare(String before, String after) {
        compare(new TextRequest(new DiffTexts(before, after)));
    }

    /** Decodes and compares two values, cancelling any earlier comparison. */
    void compare(Bytes before, Bytes after, Disclosure disclosure) {
        compare(new ValueRequest(before, after, disclosure));
    }

    private void compare(Request request) {
        if (requested.filter(request::equals).isPresent()) {
            return;
        }
        requested = Optional.of(request);
        inFlight.unsubscribe();
        state.set(new State.Working());
        inFlight = background.request(
                () -> {
                    DiffTexts texts = request.texts();
                    Optional<ValueChange> change = request instanceof ValueRequest values
                            ? Optional.of(ValueChange.between(values.before(), values.after()))
                            : Optional.empty();
                    return new State.Ready(Difference.between(texts.before(), texts.after()), change);
                },
                state::set,
                failure -> state.set(new State.Failed(failure.details())));
    }

    /** Cancels the running comparison and releases the values. */
    public void clear() {
        inFlight.unsubscribe();
        requested = Optional.empty();
        state.set(new State.Working());
    }
}
