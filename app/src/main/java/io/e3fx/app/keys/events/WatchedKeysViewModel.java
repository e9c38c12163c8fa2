package io.e3fx.app.keys.events;

import io.e3fx.app.page.MarkedKeys;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Collects other clients' changes to watched keys and directories until the user has seen them. Confined to the FX
 * thread.
 */
final class WatchedKeysViewModel implements AutoCloseable {

    /**
     * The delay between a change and its notification. The delay batches changes. It also leaves time to recognize the
     * app's own writes, because a write's response may arrive after its watch event.
     */
    static final Duration PAUSE = Duration.ofSeconds(1);

    private final MarkedKeys marked;
    private final Predicate<? super Event> isOwn;
    private final Duration pause;
    private final Latest waiting;
    private final InstantSource clock;
    private final ReadOnlyObjectWrapper<List<ObservedEvent>> unseen = new ReadOnlyObjectWrapper<>(List.of());
    private EventRing events = newRing();
    private boolean isWaiting;

    /**
     * Creates an empty model.
     *
     * @param isOwn whether this app made a change; such changes are not reported
     * @param pause the delay between a change and its notification
     */
    WatchedKeysViewModel(
            MarkedKeys marked,
            Predicate<? super Event> isOwn,
            Duration pause,
            Background background,
            InstantSource clock) {
        this.marked = marked;
        this.isOwn = isOwn;
        this.pause = pause;
        waiting = new Latest(background);
        this.clock = clock;
    }

    /** The unseen events, newest first; at most {@link EventRing#MAX_EVENTS}. */
    ReadOnlyObjectProperty<List<ObservedEvent>> unseenProperty() {
        return unseen.getReadOnlyProperty();
    }

    /** Collects the updates that change a watched key, and schedules a notification for them. */
    void accept(List<WatchUpdate> updates) {
        if (marked.pathsProperty().get().isEmpty()) {
            return;
        }
        boolean isAdded = false;
        for (WatchUpdate update : updates) {
            if (update instanceof WatchUpdate.Changed(Event event)
                    && watchedPath(event).isPresent()) {
                isAdded |= events.add(new ObservedEvent(event, Optional.of(clock.instant())));
            }
        }
        if (isAdded) {
            publishLater();
        }
    }

    private void publishLater() {
        if (!isWaiting) {
            isWaiting = true;
            waiting.run(pause, () -> true, _ -> {
                isWaiting = false;
                publish();
            });
        }
    }

    /** Returns the watched path that covers the event. */
    Optional<TreePath> watchedPath(Event event) {
        return marked.pathsProperty().get().stream()
                .filter(path -> EventRing.isInScope(Watch.subtree(path), event))
                .findFirst();
    }

    /** Drops this app's own changes, and publishes the remaining events that are older than the notification delay. */
    void publish() {
        Instant last = clock.instant().minus(pause);
        List<ObservedEvent> others = events.newestFirst().stream()
                .filter(seen -> !isOwn.test(seen.event()))
                .toList();
        events = newRing();
        others.forEach(events::add);
        unseen.set(others.stream()
                .filter(seen -> seen.seenAt().filter(last::isBefore).isEmpty())
                .toList());
        if (unseen.get().size() < others.size()) {
            publishLater();
        }
    }

    void markAllSeen() {
        events = newRing();
        unseen.set(List.of());
    }

    @Override
    public void close() {
        waiting.cancel();
    }

    private static EventRing newRing() {
        return new EventRing(Watch.subtree(TreePath.ROOT));
    }
}
