package io.e3fx.app.local;

import io.e3fx.app.ui.Background;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** Holds the latest state of a local cluster. One read runs at a time, so the state never goes back. Confined to the FX thread. */
final class LocalStatePoll {

    /** Older responses are ignored, because their tab may have been closed. A hidden tab polls every 20 s. */
    private static final Duration MAX_RESPONSE_AGE = Duration.ofSeconds(25);

    private final ClusterControl control;
    private final ClusterTexts texts;
    private final Background background;
    private final ReadOnlyObjectWrapper<LocalState> state = new ReadOnlyObjectWrapper<>(new LocalState.Absent());
    private final List<Runnable> waiting = new ArrayList<>();
    private long respondedAtNanos;
    private boolean isReading;
    private boolean isWanted;
    private boolean isClosed;

    LocalStatePoll(ClusterControl control, ClusterTexts texts, Background background) {
        this.control = control;
        this.texts = texts;
        this.background = background;
    }

    ReadOnlyObjectProperty<LocalState> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /** Applies the change in the background. Passes its error, if any, to {@code done} once the state shows its effect. */
    void change(ClusterControl.Work change, Consumer<Optional<String>> done) {
        Consumer<Optional<String>> finish = problem -> refresh(() -> done.accept(problem));
        background.change(() -> attempt(change), finish, defect -> finish.accept(Optional.of(texts.describe(defect))));
    }

    private Optional<String> attempt(ClusterControl.Work change) throws InterruptedException {
        try {
            change.run();
            return Optional.empty();
        } catch (ClusterException failure) {
            return Optional.of(texts.message(failure));
        }
    }

    void setResponding(Set<String> members) {
        respondedAtNanos = background.scheduler().nanoTime();
        control.setResponding(members);
    }

    /** Runs the action after a read that begins after this call. */
    void refresh(Runnable then) {
        waiting.add(then);
        refresh();
    }

    void refresh() {
        isWanted = isReading;
        if (isReading || isClosed) {
            return;
        }
        isReading = true;
        if (background.scheduler().since(respondedAtNanos).compareTo(MAX_RESPONSE_AGE) > 0) {
            control.setResponding(Set.of());
        }
        List<Runnable> actions = List.copyOf(waiting);
        waiting.clear();
        var _ = background.request(control::read, now -> accept(now, actions), _ -> accept(state.get(), actions));
    }

    private void accept(LocalState now, List<Runnable> actions) {
        isReading = false;
        if (isClosed) {
            return;
        }
        if (isWanted) {
            refresh();
        }
        if (!now.equals(state.get())) {
            state.set(now);
        }
        actions.forEach(Runnable::run);
    }

    void close() {
        isClosed = true;
    }
}
