package io.e3fx.app.shell.workspace;

import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.client.tree.Event;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import java.util.List;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** Keeps a page's {@link KubernetesGuard} in step with the watch, and publishes its state. Confined to the FX thread. */
final class GuardTracker {

    private final Background background;
    private final KubernetesGuard guard;
    private final ReadOnlyObjectWrapper<KubernetesGuard.State> state =
            new ReadOnlyObjectWrapper<>(KubernetesGuard.State.IDLE);

    GuardTracker(KeyspaceSession session, Background background) {
        this.background = background;
        guard = new KubernetesGuard(
                session.sampler(), () -> background.mailbox().post(this::showState));
    }

    KubernetesGuard guard() {
        return guard;
    }

    ReadOnlyObjectProperty<KubernetesGuard.State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /** {@code wasNarrowed} is whether the watch was narrowed before this update. */
    void accept(WatchUpdate update, boolean wasNarrowed) {
        if (update instanceof WatchUpdate.Changed(Event event)) {
            guard.observe(event.node());
        } else if (update instanceof WatchUpdate.Narrowed) {
            // A new sample could read many megabytes each time that the tab returns to the full watch.
            guard.distrustSample();
        } else if (update instanceof WatchUpdate.Reload && !wasNarrowed) {
            guard.invalidateSample();
            sampleAhead();
        }
    }

    /** Searches for Kubernetes data now, so that the next write need not wait. If that fails, the write repeats it. */
    private void sampleAhead() {
        var _ = background.request(
                () -> {
                    guard.check(List.of(), List.of());
                    return true;
                },
                _ -> {},
                _ -> {});
    }

    private void showState() {
        state.set(guard.state());
    }
}
