package io.e3fx.app.events;

import io.e3fx.app.fx.Background;
import io.e3fx.app.page.MarkedKeys;
import io.e3fx.app.session.WatchUpdate;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/** What others have done to marked keys and directories, until somebody has seen it. Confined to the FX thread. */
final class WatchedKeysViewModel implements AutoCloseable {

    /** The answer to a write may come after the event that it made. And what comes meanwhile is told together. */
    static final Duration PAUSE = Duration.ofSeconds(1);

    private final MarkedKeys marked;
    private final Predicate<? super Event> isOwn;
    private final Duration pause;
    private final Background background;
    private final InstantSource clock;
    private final ReadOnlyObjectWrapper<List<SeenEvent>> unseen = new ReadOnlyObjectWrapper<>(List.of());
    private EventRing events = newRing();
    private Subscription waiting = Subscription.EMPTY;
    private boolean isWaiting;

    /**
     * Knows of nothing yet.
     *
     * @param isOwn whether a change was made through this window: that is not told
     * @param pause between a change and telling it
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
        this.background = background;
        this.clock = clock;
    }

    /** What nobody has seen, the newest first; no more than {@link EventRing#MOST}. */
    ReadOnlyObjectProperty<List<SeenEvent>> unseenProperty() {
        return unseen.getReadOnlyProperty();
    }

    /** Takes in what the watch tells. */
    void accept(List<WatchUpdate> updates) {
        if (marked.pathsProperty().get().isEmpty()) {
            return;
        }
        boolean isOne = false;
        for (WatchUpdate update : updates) {
            if (update instanceof WatchUpdate.Changed(Event event)
                    && SeenEvent.isOfCluster(event)
                    && mark(event).isPresent()) {
                isOne |= events.add(new SeenEvent(event, Optional.of(clock.instant())));
            }
        }
        if (isOne) {
            tellLater();
        }
    }

    private void tellLater() {
        if (!isWaiting) {
            isWaiting = true;
            waiting = background.runInterruptibly(
                    () -> {
                        background.scheduler().sleep(pause);
                        return pause;
                    },
                    _ -> {
                        isWaiting = false;
                        tell();
                    });
        }
    }

    /** Where the event is: the mark that it is told for. */
    Optional<Key> mark(Event event) {
        return marked.pathsProperty().get().stream()
                .filter(path -> EventRing.isOf(Watch.subtree(path), event))
                .findFirst();
    }

    /** Looks again at whose changes they are, and tells those whose answer would have come by now. */
    void tell() {
        Instant last = clock.instant().minus(pause);
        List<SeenEvent> others = events.newestFirst().stream()
                .filter(seen -> !isOwn.test(seen.event()))
                .toList();
        events = newRing();
        others.forEach(events::add);
        unseen.set(others.stream()
                .filter(seen -> seen.seenAt().filter(last::isBefore).isEmpty())
                .toList());
        if (unseen.get().size() < others.size()) {
            tellLater();
        }
    }

    /** Somebody has seen them all. */
    void forget() {
        events = newRing();
        unseen.set(List.of());
    }

    @Override
    public void close() {
        waiting.unsubscribe();
    }

    private static EventRing newRing() {
        return new EventRing(Watch.subtree(Key.ROOT));
    }
}
