package io.e3fx.app.keys.events;

import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;

/**
 * The events of a key or subtree. Live events come from the app's shared watch; earlier ones come from the cluster's
 * history, if it has one. Confined to the FX thread.
 */
public final class EventsViewModel {

    /** The progress of reading the events that occurred before the watch started. Immutable. */
    public sealed interface Past {
        /** The API provides no history. The list is complete from {@code seenSince} on. */
        record Unavailable(Instant seenSince) implements Past {}

        /** The watch is or was narrowed, so the list lacks changes. The history is read only on request. */
        record Skipped(boolean isOngoing) implements Past {}

        record Reading() implements Past {}

        /** The history of these revisions has been read. */
        record Read(KeyHistory.Coverage coverage) implements Past {}

        record Failed(EtcdException failure) implements Past {}
    }

    /**
     * The displayed events. Immutable.
     *
     * @param watch the key or subtree that they belong to
     * @param events newest first
     * @param isTruncated whether older events were dropped because there were too many
     */
    public record State(Watch watch, List<ObservedEvent> events, boolean isTruncated, Past past) {}

    private final Optional<PastKeys> history;
    private final InstantSource clock;
    private final Latest reading;
    private final BooleanProperty visible = new SimpleBooleanProperty(false);
    private final BooleanProperty paused = new SimpleBooleanProperty(false);
    private final EventRing all;
    private final ReadOnlyObjectWrapper<State> state;
    private Watch watch;
    private EventRing listed;
    private Past past;
    private Instant seenSince;
    private boolean isPastWanted = true;
    private boolean isNarrowed;

    /**
     * The number of revisions to search. Initially it equals the capacity of the event list. That is enough to fill the
     * list if all keys are watched, because each revision has at least one event.
     */
    private long maxRevisions = EventRing.MAX_EVENTS;

    /**
     * Starts collecting all events.
     *
     * @param top the directory that the shared watch covers
     * @param history absent if the API has no history
     */
    public EventsViewModel(TreePath top, Optional<PastKeys> history, Background background, InstantSource clock) {
        this.history = history;
        this.clock = clock;
        reading = new Latest(background);
        watch = Watch.subtree(top);
        all = new EventRing(watch);
        listed = new EventRing(watch);
        seenSince = clock.instant();
        past = new Past.Unavailable(seenSince);
        state = new ReadOnlyObjectWrapper<>(new State(watch, List.of(), false, past));
        paused.subscribe(_ -> show());
        visible.subscribe(_ -> refresh());
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /** Whether the list is frozen. Events that arrive in the meantime are shown on resume. */
    public BooleanProperty pausedProperty() {
        return paused;
    }

    /** Whether the view is visible. While it is hidden, the history is not read and the event list is not built. */
    public BooleanProperty visibleProperty() {
        return visible;
    }

    /** Lists the events of this key or subtree. */
    public void follow(Watch next) {
        watch = next;
        listed = new EventRing(next);
        all.newestFirst().reversed().forEach(listed::add);
        past = new Past.Unavailable(all.isTruncated() ? oldestSeen() : seenSince);
        maxRevisions = EventRing.MAX_EVENTS;
        isPastWanted = true;
        paused.set(false);
        refresh();
    }

    /** Reads the history again, over more revisions. */
    public void searchFurther() {
        maxRevisions = past instanceof Past.Skipped ? EventRing.MAX_EVENTS : KeyHistory.nextMaxRevisions(maxRevisions);
        isPastWanted = true;
        paused.set(false);
        refresh();
    }

    /** Applies watch updates. */
    public void accept(List<WatchUpdate> updates) {
        Instant now = clock.instant();
        boolean isChanged = false;
        for (WatchUpdate update : updates) {
            switch (update) {
                case WatchUpdate.Changed(Event event) -> isChanged |= add(event, now);
                case WatchUpdate.Narrowed _ -> {
                    isChanged |= !isNarrowed;
                    isNarrowed = true;
                }
                case WatchUpdate.Reload _
                when isNarrowed -> {
                    isNarrowed = false;
                    skipHistory();
                    isChanged = true;
                }
                case WatchUpdate.Reload _ -> {
                    // Reload the history, but only to the default depth. A deeper search is slow, so the user must ask
                    // for it again.
                    maxRevisions = EventRing.MAX_EVENTS;
                    seenSince = now;
                    past = new Past.Unavailable(now);
                    isPastWanted = true;
                    isChanged = true;
                }
                case WatchUpdate.Live _
                when past instanceof Past.Failed -> {
                    maxRevisions = EventRing.MAX_EVENTS;
                    isPastWanted = true;
                    isChanged = true;
                }
                case WatchUpdate.CatchingUp _, WatchUpdate.Live _, WatchUpdate.Stale _ -> {}
            }
        }
        if (isChanged) {
            refresh();
        }
    }

    /** Leaves a gap in the list, because reading it would fetch the traffic that the watch has avoided. */
    private void skipHistory() {
        reading.cancel();
        isPastWanted = false;
        past = new Past.Skipped(isNarrowed);
    }

    /** Cancels any history read in progress. */
    public void close() {
        reading.cancel();
    }

    private boolean add(Event event, Instant now) {
        if (!ObservedEvent.isFromCluster(event)) {
            return false;
        }
        ObservedEvent seen = new ObservedEvent(event, Optional.of(now));
        all.add(seen);
        return listed.add(seen);
    }

    private Instant oldestSeen() {
        return all.oldest().flatMap(ObservedEvent::seenAt).orElse(seenSince);
    }

    /**
     * Starts or cancels the history read, and updates the list. The read can take long, so it runs only while the view
     * is visible.
     */
    private void refresh() {
        if (isNarrowed) {
            skipHistory();
        }
        if (!visible.get() && past instanceof Past.Reading) {
            reading.cancel();
            isPastWanted = true;
        }
        if (visible.get() && isPastWanted && history.isPresent()) {
            isPastWanted = false;
            past = new Past.Reading();
            PastKeys keys = history.get();
            Watch wanted = watch;
            long revisions = maxRevisions;
            reading.request(() -> keys.changes(wanted, revisions), this::applyHistory, failure -> {
                past = new Past.Failed(failure);
                show();
            });
        }
        show();
    }

    private void applyHistory(PastKeys.Changes found) {
        listed.addPast(found.changes());
        past = new Past.Read(found.coverage());
        show();
    }

    private void show() {
        if (visible.get() && !paused.get()) {
            state.set(new State(watch, listed.newestFirst(), listed.isTruncated(), past));
        }
    }
}
